import { readFileSync } from 'node:fs';

/** Returns an empty string if the file is missing or unreadable, such as a /proc file of an ended process. */
export function readOptionalFile(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
