import { existsSync } from 'node:fs';
import { chmod, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { inheritOwner } from '#core/util/ownership.ts';
import { EXIT, type Output, failureOutput, errorOutput } from '../output.ts';

/**
 * Writes to a temporary file and renames it on success, so an interrupted backup never looks complete. An
 * existing file is replaced only with `force`. Like the history, the file is readable only by its owner.
 */
export async function writeFileAtomically(
  file: string,
  force: boolean,
  write: (tempPath: string) => Promise<Output>,
): Promise<Output> {
  if (existsSync(file) && !force)
    return errorOutput(`${file} already exists; choose another name, or replace it with --force`);
  const tempPath = `${file}.part`;
  try {
    await rm(tempPath, { force: true });
    const output = await write(tempPath);
    if (output.exitCode !== EXIT.ok) return output;
    await chmod(tempPath, 0o600);
    inheritOwner(tempPath, file, dirname(file));
    await rename(tempPath, file);
    return output;
  } catch (error) {
    if (error instanceof Error && 'code' in error)
      return failureOutput(`${file} could not be written`, error);
    throw error;
  } finally {
    await rm(tempPath, { force: true });
  }
}
