/** Replaces two values that the stored schemas no longer have. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { rewriteJson, rewriteRows } from './rewrite-rows.ts';
import type { ConversionStep } from './step.ts';

const IdleOfFormat6 = z.object({
  is: z.literal('idle'),
  atMs: z.number(),
  outcome: z.enum(['stopped', 'removed', 'dismissed', 'unmonitored']),
  reason: z.optional(z.never()),
});

function withReason(state: unknown): unknown {
  const old = IdleOfFormat6.safeParse(state).data;
  if (old === undefined) return state;
  const { is, atMs, outcome } = old;
  const reasons = {
    stopped: { kind: 'unrecorded' },
    removed: { kind: 'removed' },
    dismissed: { kind: 'dismissed', by: null, atMs },
    unmonitored: { kind: 'unwatched' },
  };
  return { is, atMs, reason: reasons[outcome] };
}

/** Takes the JSON of a fact or record, and its kind. `history check` and `history import` also read unconverted rows. */
export function withoutRetiredValues(kind: string, json: unknown): unknown {
  if (kind === 'instance-state')
    return rewriteJson(json, (key, value) => (key === 'state' ? withReason(value) : value));
  // Format 5 had the change `progressed`. Messages treat it like `escalated`.
  if (kind === 'incident-state')
    return rewriteJson(json, (key, value) =>
      key === 'change' && value === 'progressed' ? 'escalated' : value,
    );
  return json;
}

export const retiredValues: ConversionStep = {
  subject: 'states of instances and incidents',
  lastFormat: 11,
  run: (context) =>
    rewriteRows(context, [
      {
        table: 'facts',
        where: sql`entity in (select id from entities where kind = 'instance-state') and value like '%"outcome":%'`,
        rewrite: ({ value }) => ({ value: withoutRetiredValues('instance-state', value) }),
      },
      {
        table: 'records',
        where: sql`kind = 'incident-state'`,
        rewrite: ({ body }) => ({ body: withoutRetiredValues('incident-state', body) }),
      },
    ]),
};
