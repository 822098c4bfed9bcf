import { readFileSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import { z } from 'zod';

// The source and the compiled file are at different depths below the package root.
const PACKAGE_FILE = z.string().parse(findPackageJSON(import.meta.url));

export const VERSION = z
  .object({ version: z.string() })
  .parse(JSON.parse(readFileSync(PACKAGE_FILE, 'utf8'))).version;

export const USER_AGENT = `Rollcall/${VERSION}`;
