/** The state of rolling maintenance in a `frame` record, from which past verdicts are computed. */

import * as z from 'zod/mini';

const text = z.string();
const number = z.number();

export const ActiveRunFact = z.object({
  id: text,
  startedAtMs: number,
  member: text,
  position: number,
  total: number,
  step: z.enum([
    'waiting',
    'gates',
    'evacuating',
    'ready',
    'returning',
    'restoring',
    'verifying',
    'done',
    'skipped',
  ]),
  stepSinceMs: number,
  hold: z.exactOptional(z.object({ reason: z.nullable(text), sinceMs: number })),
  host: z.exactOptional(z.enum(['down', 'overdue', 'back'])),
  isOwnHost: z.exactOptional(z.literal(true)),
  pause: z.nullable(
    z.object({
      kind: z.enum(['operator', 'gate', 'failure', 'blocked']),
      message: text,
      atMs: number,
      needsConsent: z.exactOptional(z.literal(true)),
      error: z.exactOptional(text),
    }),
  ),
});

export const EndedRunFact = z.object({
  id: text,
  by: z.nullable(text),
  state: z.enum(['done', 'aborted']),
  startedAtMs: number,
  endedAtMs: number,
  total: number,
  done: number,
  skipped: number,
  interrupted: z.nullable(text),
});
