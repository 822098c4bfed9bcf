/** Reads the data of earlier releases. See `released/README.md`. */

import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { z } from 'zod';
import type { AlertMessage } from '../core/wire/alerts.ts';

/** The data of these releases includes their help, metrics and webhooks. */
export const LATER_RELEASES = [
  '7a671a7c',
  'd0e21adf',
  'f3474e7a',
  '311a6a95',
  '9c907bd6',
  '9add86ba',
  'aa509cd3',
  'f6ef6b6d',
  '7e40f418',
  '97c83fe0',
] as const;
export type LaterRelease = (typeof LATER_RELEASES)[number];
export const RELEASES = ['2bff5bf', ...LATER_RELEASES, '8cd2c220'] as const;
export type Release = (typeof RELEASES)[number];

type CommonFile = 'rollcall.db' | 'history.jsonl' | 'expected.json' | 'openapi.json';
type ReleasedFiles = {
  '2bff5bf': CommonFile | 'answers.json' | 'commands.json' | 'settings.yaml';
  '8cd2c220': CommonFile;
} & Record<LaterRelease, CommonFile | 'cli-help.txt' | 'metrics-names.txt' | 'webhook-example.json'>;

/** Reads from the oldest release by default. */
export const readReleased = <R extends Release = '2bff5bf'>(name: ReleasedFiles[R], release?: R): Buffer =>
  brotliDecompressSync(
    readFileSync(new URL(`released/${release ?? RELEASES[0]}/${name}.br`, import.meta.url)),
  );

export const readReleasedJson = <R extends Release>(name: ReleasedFiles[R], release: R): unknown =>
  JSON.parse(readReleased(name, release).toString());

const WebhookRequests = z.array(
  z.object({ headers: z.record(z.string(), z.string()), body: z.custom<AlertMessage>() }),
);

export const readReleasedWebhooks = (release: LaterRelease): z.infer<typeof WebhookRequests> =>
  WebhookRequests.parse(readReleasedJson('webhook-example.json', release));
