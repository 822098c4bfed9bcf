/** The Node.js runtime that a release bundles: the one that builds it. */

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { ReleaseError } from './files.ts';

/** `license` is null if the installation lacks that file. */
export type Runtime = { path: string; version: string; license: string | null };

export function readRuntime(
  executable = process.execPath,
  build: object = process.config.variables,
): Runtime {
  const path = realpathSync(executable);
  const needsLibraries = Object.entries(build).some(
    ([name, value]) => name.startsWith('node_shared') && String(value) === 'true',
  );
  if (needsLibraries)
    throw new ReleaseError(
      `${path} needs shared libraries that other machines lack; build the release with a Node.js from https://nodejs.org`,
    );
  const file = join(path, '../../LICENSE');
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  // In a shared prefix such as /usr/local, the file can belong to another program.
  return {
    path,
    version: process.versions.node,
    license: text.startsWith('Node.js is licensed') ? text : null,
  };
}
