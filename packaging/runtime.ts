/** The Node.js runtime that a release bundles: the one that builds it. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, ReleaseError } from './files.ts';

export type Runtime = { path: string; version: string; license: string; isFromLauncher: boolean };

export function readRuntime(): Runtime {
  const path = realpathSync(process.execPath);
  const licenseFile = join(path, '../../LICENSE');
  const license = existsSync(licenseFile) ? readFileSync(licenseFile, 'utf8') : '';
  // Distributions link Node against their own libraries, which other machines lack.
  const isShared = Object.entries(process.config.variables).some(
    ([name, value]) => name.startsWith('node_shared') && String(value) === 'true',
  );
  if (isShared || !license.startsWith('Node.js is licensed'))
    throw new ReleaseError(
      `${path} is not a self-contained Node.js with its LICENSE file; unpack an official build from https://nodejs.org and put its bin directory first on PATH`,
    );
  return {
    path,
    version: process.versions.node,
    license,
    isFromLauncher: path.startsWith(join(ROOT, '.node/')),
  };
}
