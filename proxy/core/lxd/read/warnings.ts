/** `GET /1.0/warnings` (API extension `warnings`). Denied to restricted certificates. */

import { z } from 'zod';
import { withoutRejectedValues } from '#core/wire/rejected-values.ts';
import type { Warning } from '#core/wire/warning.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { type ReadResult, responseListOf, instant, read, text } from './read.ts';

export const WarningSchema = z
  .object({
    uuid: z.string(),
    location: text(),
    project: text(),
    type: text(),
    severity: text(),
    status: text(),
    count: z.number().catch(1),
    last_message: text(),
    entity_url: text(),
    first_seen_at: instant,
    last_seen_at: instant,
  })
  .transform(({ first_seen_at, last_seen_at, ...warning }): Warning => ({
    ...warning,
    last_message: withoutRejectedValues(warning.last_message),
    firstSeenAtMs: first_seen_at,
    lastSeenAtMs: last_seen_at,
  }));
const WarningListSchema = responseListOf(WarningSchema);

/** Includes resolved warnings, which the server continues to list. */
export const fetchWarnings = (
  client: LxdClient,
  origin: string,
  options: GetOptions,
): ReadResult<Warning[]> => read(client, origin, '/1.0/warnings?recursion=1', WarningListSchema, options);
