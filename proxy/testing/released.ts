/** Reads the data of earlier releases. See `released/README.md`. */

import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { z } from 'zod';
import type { AlertMessage } from '../core/wire/alerts.ts';

export const RELEASES = [
  '2bff5bf',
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
  '8cd2c220',
  '1f0b1b14',
] as const;
export type Release = (typeof RELEASES)[number];

/** Only the interfaces of the last release are pinned. */
const LAST_RELEASE = '1f0b1b14';

type StoreFile = 'rollcall.db' | 'history.jsonl' | 'expected.json';
type InterfaceFile = 'openapi.json' | 'cli-help.txt' | 'metrics-names.txt' | 'webhook-example.json';
type ReleasedFile<R extends Release> =
  | StoreFile
  | (R extends '2bff5bf' ? 'answers.json' | 'settings.yaml' : never)
  | (R extends typeof LAST_RELEASE ? InterfaceFile : never);

/** Reads from the oldest release by default. */
export const readReleased = <R extends Release = '2bff5bf'>(name: ReleasedFile<R>, release?: R): Buffer =>
  brotliDecompressSync(
    readFileSync(new URL(`released/${release ?? RELEASES[0]}/${name}.br`, import.meta.url)),
  );

export const readReleasedJson = <R extends Release>(name: ReleasedFile<R>, release: R): unknown =>
  JSON.parse(readReleased(name, release).toString());

export const readPinned = (name: InterfaceFile): string => readReleased(name, LAST_RELEASE).toString();

const WebhookRequests = z.array(
  z.object({ headers: z.record(z.string(), z.string()), body: z.custom<AlertMessage>() }),
);

export const readReleasedWebhooks = (): z.infer<typeof WebhookRequests> =>
  WebhookRequests.parse(JSON.parse(readPinned('webhook-example.json')));
