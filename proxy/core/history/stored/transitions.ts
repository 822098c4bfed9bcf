/** The stored form of instance states. */

import * as z from 'zod/mini';
import { InstanceProblem } from '#core/wire/instance-problem.ts';
import { InstanceReason } from '#core/wire/instance-reason.ts';
import { Since } from '#core/wire/since.ts';

const text = z.string();
const time = z.number();

const eventTime = { atMs: time, seenAtMs: time };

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
        since: Since,
        downSince: z.exactOptional(Since),
        bootAtMs: z.exactOptional(time),
        isShutdown: z.exactOptional(z.literal(true)),
      }),
    ]),
  ),
  state: z.union([
    z.object({ is: z.literal('due'), atMs: time, dueAtMs: time }),
    z.object({ is: z.literal('excused'), reason: z.exactOptional(InstanceReason) }),
    z.object({
      is: z.enum(['down', 'unreadable']),
      atMs: time,
      diagnosis: z.pick(InstanceProblem, {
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
      reason: z.union([InstanceReason, z.object({ kind: z.literal('removed') })]),
    }),
    z.object({
      is: z.literal('running'),
      atMs: time,
      since: Since,
      afterMs: time,
      on: text,
      result: z.enum(['keptRunning', 'restarted', 'healed']),
    }),
  ]),
});
