import { existsSync, readFileSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import { join } from 'node:path';

// The source and the compiled file are at different depths below the package root.
const PACKAGE_FILE = findPackageJSON(import.meta.url) ?? 'package.json';
/** bin/build.mjs writes this file next to the compiled code. */
const COMMIT_FILE = join(import.meta.dirname, 'commit.txt');

// Loading a schema library would take longer than all the rest of `rollcall --version`.
const manifest: { version: string } = JSON.parse(readFileSync(PACKAGE_FILE, 'utf8'));
export const RELEASE = manifest.version;

const commit = existsSync(COMMIT_FILE) ? readFileSync(COMMIT_FILE, 'utf8') : '';

/** The commit is build metadata, so that scripts can still parse the result as a semantic version. */
export const VERSION = commit === '' ? RELEASE : `${RELEASE}+${commit}`;

export const USER_AGENT = `Rollcall/${RELEASE}`;
