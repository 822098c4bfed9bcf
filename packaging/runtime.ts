/** The Node.js runtime that a release bundles: the one that builds it. */

import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { NODE_LICENSE, isSelfContained } from '../bin/node-runtime.mjs';
import { ROOT, ReleaseError } from './files.ts';

export type Runtime = { path: string; version: string; license: string; isFromLauncher: boolean };

export function readRuntime(): Runtime {
  const path = realpathSync(process.execPath);
  if (!isSelfContained())
    throw new ReleaseError(
      `${path} is not a self-contained Node.js with its LICENSE file; use npm run release, which downloads one`,
    );
  return {
    path,
    version: process.versions.node,
    license: readFileSync(NODE_LICENSE, 'utf8'),
    isFromLauncher: path.startsWith(join(ROOT, '.node/')),
  };
}
