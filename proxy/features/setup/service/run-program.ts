import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

export class ServiceError extends Error {}

/** Returns the program's standard output, or throws a `ServiceError`. */
export async function run(program: string, ...args: readonly string[]): Promise<string> {
  try {
    return (await promisify(execFile)(program, args)).stdout;
  } catch (error) {
    const stderr = error instanceof Error && 'stderr' in error ? String(error.stderr).trim() : '';
    throw new ServiceError(`${program} failed: ${stderr === '' ? String(error) : stderr}`);
  }
}
