/** Reads the data of earlier releases. See `released/README.md`. */

import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';

export const RELEASES = ['2bff5bf', '7a671a7c', 'd0e21adf', 'f3474e7a', '311a6a95', '9c907bd6'] as const;
export type Release = (typeof RELEASES)[number];

type CommonFile = 'rollcall.db' | 'history.jsonl' | 'expected.json' | 'openapi.json';
type ReleasedFiles = {
  '2bff5bf': CommonFile | 'answers.json' | 'commands.json' | 'settings.yaml';
  '7a671a7c': CommonFile | 'cli-help.txt' | 'metrics-names.txt' | 'webhook-example.json';
  d0e21adf: ReleasedFiles['7a671a7c'];
  f3474e7a: ReleasedFiles['7a671a7c'];
  '311a6a95': ReleasedFiles['7a671a7c'];
  '9c907bd6': ReleasedFiles['7a671a7c'];
};

/** Reads from the oldest release by default. */
export const readReleased = <R extends Release = '2bff5bf'>(name: ReleasedFiles[R], release?: R): Buffer =>
  brotliDecompressSync(
    readFileSync(new URL(`released/${release ?? RELEASES[0]}/${name}.br`, import.meta.url)),
  );

export const readReleasedJson = <R extends Release>(name: ReleasedFiles[R], release: R): unknown =>
  JSON.parse(readReleased(name, release).toString());
