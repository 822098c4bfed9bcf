/**
 * Schemas shared by several kinds of rows. This folder defines the stored format, mostly from the API's schemas, and
 * `format.txt` lists the result. A new field must be optional or have a default, so that older rows still parse. A
 * schema with `z.catch` would hide a damaged row, and the limits of a request would reject a valid one.
 */

import * as z from 'zod/mini';
import { PartState } from '#core/wire/snapshot.ts';

/**
 * The time of the last observation, or null if there was none. `fresh` means that the value was up to date
 * for as long as its history record is valid.
 */
export const ObservedTime = z.union([z.literal('fresh'), z.nullable(z.number())]);
export type ObservedTime = z.infer<typeof ObservedTime>;

/** The fetch status of one polled resource, such as the member list. */
export const StoredPart = z.extend(z.omit(PartState, { observedAtMs: true }), { observed: ObservedTime });
export type StoredPart = z.infer<typeof StoredPart>;

export const StoredSlowPoll = z.extend(StoredPart, { everyMs: z.number() });
export type StoredSlowPoll = z.infer<typeof StoredSlowPoll>;
