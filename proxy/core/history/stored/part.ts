/**
 * Schemas shared by several kinds of rows. This folder defines the stored format independently of the API. A
 * field added after the first release needs a default, so that older rows still parse.
 */

import * as z from 'zod/mini';

/**
 * The time of the last observation, or null if there was none. `fresh` means that the value was up to date
 * for as long as its history record is valid.
 */
export const ObservedTime = z.union([z.literal('fresh'), z.nullable(z.number())]);
export type ObservedTime = z.infer<typeof ObservedTime>;

export const StoredSince = z.object({
  atMs: z.number(),
  witnessed: z.boolean(),
  afterMs: z.exactOptional(z.number()),
});

export const StoredFailure = z.object({
  kind: z.enum([
    'refused',
    'unreachable',
    'dns',
    'timeout',
    'tls-timeout',
    'reset',
    'pin-mismatch',
    'untrusted',
    'forbidden',
    'not-found',
    'not-implemented',
    'not-clustered',
    'other-member',
    'lxd-error',
    'garbage',
    'blocked',
    'stale-view',
  ]),
  message: z.string(),
  wasSent: z.exactOptional(z.literal(true)),
});

/** The fetch status of one polled resource, such as the member list. */
export const StoredPart = z.object({
  status: z.enum(['pending', 'ok', 'refused', 'unsupported', 'failed']),
  failure: z.nullable(StoredFailure),
  failingSinceMs: z.nullable(z.number()),
  observed: ObservedTime,
});
export type StoredPart = z.infer<typeof StoredPart>;

export const StoredSlowPoll = z.extend(StoredPart, { everyMs: z.number() });
export type StoredSlowPoll = z.infer<typeof StoredSlowPoll>;
