/** Before format 6, instances had no states. Without one, an open problem would end at the upgrade. */

import * as z from 'zod/mini';
import type { Attribution, InstanceRecord } from '#core/domain/instances/interruption.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import { Since } from '#core/wire/since.ts';
import { instanceName } from '../facts.ts';
import { decodeFacts } from '../read/decode.ts';
import { unwrap } from '../read/store-reads.ts';
import { writeFacts } from '../sql/facts.ts';
import type { Fact } from '../store.ts';
import type { ConversionStep } from './step.ts';

const PendingStop = z.object({
  project: z.string(),
  name: z.string(),
  member: z.string(),
  cause: z.enum(['exit', 'server', 'unobserved']),
  noticedAtMs: z.number(),
  lastRunningAtMs: z.nullable(z.number()),
  lastUsedAtMs: z._default(z.nullable(z.number()), null),
  outage: z.optional(z.object({ member: z.string(), since: Since })),
  work: z.optional(
    z.object({ member: z.string(), kind: z.enum(['evacuate', 'restore']), parked: z.optional(z.boolean()) }),
  ),
});

function stateOfStop({ cause, outage, work, ...stop }: z.infer<typeof PendingStop>): InstanceRecord {
  const atMs = stop.noticedAtMs;
  const by: Attribution | undefined = work
    ? {
        kind: work.kind === 'evacuate' ? 'evacuation' : 'restore',
        member: work.member,
        planned: work.parked === true,
      }
    : outage && { kind: 'outage', ...outage, outageAtMs: outage.since.atMs };
  return {
    ...stop,
    evidence: cause === 'unobserved' ? {} : { stop: { atMs, seenAtMs: atMs, isExit: cause === 'exit' } },
    ...(by && { by }),
    state: { is: 'due', atMs, dueAtMs: atMs },
  };
}

function stateOf(problem: InstanceProblem): InstanceRecord {
  const { project, name, kind, since, lastRunningAtMs, cause } = problem;
  const member = cause?.member ?? problem.member;
  const diagnosis = {
    kind,
    since,
    ...(lastRunningAtMs !== undefined && { lastRunningAtMs }),
    ...(cause && { cause }),
  };
  const isOfHost = cause?.kind === 'outage' || cause?.kind === 'healing';
  return {
    project,
    name,
    member,
    noticedAtMs: since.atMs,
    lastRunningAtMs: lastRunningAtMs ?? since.atMs,
    lastUsedAtMs: null,
    evidence: { seenDownAtMs: since.atMs },
    ...(isOfHost && { by: { kind: 'outage', member, outageAtMs: since.atMs, since, downSince: since } }),
    state: { is: 'down', atMs: since.atMs, diagnosis },
  };
}

export const instanceStates: ConversionStep = {
  subject: 'open problems of instances',
  async run({ db, store, fromFormat }) {
    if (fromFormat >= 6) return;
    for (const { cluster, at_ms: fromMs } of await db.selectFrom('recorded').selectAll().execute()) {
      const last = await unwrap(store.at(cluster, ['instance-problem', 'pending-stop'], fromMs));
      const problems = decodeFacts(last).instanceProblems.filter(
        ({ kind }) => kind !== 'restart-loop' && kind !== 'frozen',
      );
      const stops = last.filter(({ kind }) => kind === 'pending-stop');
      const records = [
        ...stops.flatMap(({ value }) => PendingStop.safeParse(value).data ?? []).map(stateOfStop),
        ...problems.map(stateOf),
      ];
      // An instance's problem replaces its pending stop.
      const states = [...new Map(records.map((each) => [instanceName(each), each]))].map(
        ([name, value]): Fact => ({ kind: 'instance-state', name, fromMs, value }),
      );
      // Only a record that has ended can expire.
      const ends = stops.map((each): Fact => ({ ...each, fromMs, value: null }));
      await db.transaction().execute((trx) => writeFacts(trx, cluster, [...states, ...ends]));
    }
  },
};
