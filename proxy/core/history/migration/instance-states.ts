/** Before format 6, instances had no states. Without one, an open problem would end at the upgrade. */

import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import { instanceName } from '../facts.ts';
import { decodeFacts } from '../read/decode.ts';
import { unwrap } from '../read/store-reads.ts';
import { writeFacts } from '../sql/facts.ts';
import type { Fact } from '../store.ts';
import type { ConversionStep } from './step.ts';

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
      const states = decodeFacts(last)
        .instanceProblems.filter(({ kind }) => kind !== 'restart-loop' && kind !== 'frozen')
        .map((each): Fact => ({
          kind: 'instance-state',
          name: instanceName(each),
          fromMs,
          value: stateOf(each),
        }));
      // These stops were no problem yet. Only a record that has ended can expire.
      const ends = last
        .filter(({ kind }) => kind === 'pending-stop')
        .map((each): Fact => ({ ...each, fromMs, value: null }));
      await db.transaction().execute((trx) => writeFacts(trx, cluster, [...states, ...ends]));
    }
  },
};
