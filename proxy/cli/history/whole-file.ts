import { existsSync } from 'node:fs';
import { chmod, rename, rm } from 'node:fs/promises';
import { EXIT, type Output, failed, refused } from '../output.ts';

/**
 * Writes to a temporary file and renames it on success, so an interrupted backup never looks complete. An
 * existing file is replaced only with `force`. Like the history, the file is readable only by its owner.
 */
export async function writeWhole(
  file: string,
  force: boolean,
  write: (scratch: string) => Promise<Output>,
): Promise<Output> {
  if (existsSync(file) && !force)
    return refused(`${file} already exists; choose another name, or replace it with --force`);
  const scratch = `${file}.part`;
  try {
    await rm(scratch, { force: true });
    const output = await write(scratch);
    if (output.exitCode !== EXIT.ok) return output;
    await chmod(scratch, 0o600);
    await rename(scratch, file);
    return output;
  } catch (error) {
    if (error instanceof Error && 'code' in error) return failed(`${file} could not be written`, error);
    throw error;
  } finally {
    await rm(scratch, { force: true });
  }
}
