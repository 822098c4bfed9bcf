import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

// Both proxy/ and compiled/ are one level below the package root.
const PACKAGE_FILE = join(import.meta.dirname, '..', 'package.json');

export const VERSION = z
  .object({ version: z.string() })
  .parse(JSON.parse(readFileSync(PACKAGE_FILE, 'utf8'))).version;

export const USER_AGENT = `Rollcall/${VERSION}`;
