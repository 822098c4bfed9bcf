/** The stored forms of disruptions and instance states. */

import * as z from 'zod/mini';
import { InstanceProblemFact } from './instance-problem.ts';
import { StoredReason } from './instance-reason.ts';
import { StoredSince } from './part.ts';

const text = z.string();
const time = z.number();

/** A field of the member's record. */
export const StoredDisruption = z.object({
  cause: z.enum(['failure', 'healing', 'evacuation', 'restore', 'unknown']),
  phase: z.enum(['working', 'stopping', 'away', 'starting', 'evacuated', 'over']),
  since: StoredSince,
  phaseAtMs: time,
  quietAtMs: z.nullable(time),
  healed: z.boolean(),
  work: z.exactOptional(
    z.object({
      startedAtMs: time,
      end: z.nullable(StoredSince),
      failed: z.boolean(),
      result: z.exactOptional(z.enum(['done', 'failed', 'unknown'])),
    }),
  ),
  outage: z.exactOptional(
    z.object({
      since: StoredSince,
      lastSeenAtMs: time,
      contact: z.enum(['responding', 'refusing', 'silent', 'booting', 'unknown']),
      silentSince: z.nullable(StoredSince),
      wasHeard: z.exactOptional(z.literal(true)),
      silentAgainAtMs: z.exactOptional(time),
      unacceptedAtMs: z.exactOptional(time),
      bootingAtMs: z.exactOptional(time),
      refusingAtMs: z.exactOptional(time),
      acceptingAtMs: z.exactOptional(time),
      backAtMs: z.nullable(time),
      restarted: z.boolean(),
      rebooted: z.nullable(z.boolean()),
      bootAtMs: z.nullable(time),
      planned: z.boolean(),
      withRollcall: z.boolean(),
      shutDownAtMs: z.exactOptional(time),
    }),
  ),
});

const eventTime = { atMs: time, seenAtMs: time };

const IdleOfFormat6 = z.pipe(
  z.object({
    is: z.literal('idle'),
    atMs: time,
    outcome: z.enum(['stopped', 'removed', 'dismissed', 'unmonitored']),
  }),
  z.transform(({ is, atMs, outcome }) => {
    const reasons = {
      stopped: { kind: 'unrecorded' },
      removed: { kind: 'removed' },
      dismissed: { kind: 'dismissed', by: null, atMs },
      unmonitored: { kind: 'unwatched' },
    } as const;
    return { is, atMs, reason: reasons[outcome] };
  }),
);

/** Stored with kind `instance-state` and name `PROJECT/NAME`. The last version of a record has its result. */
export const InstanceStateFact = z.object({
  project: text,
  name: text,
  member: text,
  origin: z.exactOptional(text),
  noticedAtMs: time,
  lastRunningAtMs: z.nullable(time),
  lastUsedAtMs: z.nullable(time),
  mayHaveRunAfterMs: z.exactOptional(time),
  evidence: z.object({
    stop: z.exactOptional(z.object({ ...eventTime, isExit: z.boolean() })),
    start: z.exactOptional(
      z.object({ ...eventTime, by: z.exactOptional(text), isReboot: z.exactOptional(z.literal(true)) }),
    ),
    requestedAtMs: z.exactOptional(time),
    requestedBy: z.exactOptional(text),
    operation: z.exactOptional(
      z.object({
        id: text,
        description: text,
        by: z.nullable(text),
        atMs: time,
        result: z.enum(['running', 'done', 'failed', 'unknown']),
        error: z.nullable(text),
      }),
    ),
    stopOperationAtMs: z.exactOptional(time),
    seenDownAtMs: z.exactOptional(time),
    withMember: z.exactOptional(z.literal(true)),
  }),
  by: z.exactOptional(
    z.discriminatedUnion('kind', [
      z.object({ kind: z.enum(['evacuation', 'restore']), member: text, planned: z.boolean() }),
      z.object({
        kind: z.literal('outage'),
        member: text,
        outageAtMs: time,
        since: StoredSince,
        downSince: z.exactOptional(StoredSince),
        bootAtMs: z.exactOptional(time),
        isShutdown: z.exactOptional(z.literal(true)),
      }),
    ]),
  ),
  state: z.union([
    z.object({ is: z.literal('due'), atMs: time, dueAtMs: time }),
    z.object({ is: z.literal('excused'), reason: z.exactOptional(StoredReason) }),
    z.object({
      is: z.enum(['down', 'unreadable']),
      atMs: time,
      diagnosis: z.pick(InstanceProblemFact, {
        kind: true,
        since: true,
        lastRunningAtMs: true,
        cause: true,
        operation: true,
      }),
    }),
    z.object({
      is: z.literal('idle'),
      atMs: time,
      reason: z.union([StoredReason, z.object({ kind: z.literal('removed') })]),
    }),
    IdleOfFormat6,
    z.object({
      is: z.literal('running'),
      atMs: time,
      since: StoredSince,
      afterMs: time,
      on: text,
      result: z.enum(['keptRunning', 'restarted', 'healed']),
    }),
  ]),
});
