import type * as z from 'zod/mini';
import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import { ProblemRecord } from '#core/wire/problem.ts';
import type { Warning } from '#core/wire/warning.ts';
import { memberOfInstanceKind } from '../facts.ts';
import type { Fact } from '../store.ts';
import { FrameFact, SlowPollsFact } from '../stored/cluster.ts';
import { HardwareFact } from '../stored/hardware.ts';
import { InstanceProblemFact } from '../stored/instance-problem.ts';
import { AddressesFact, InstanceFact } from '../stored/instance.ts';
import { CountsFact, HostFact, MemberFact, PoolsFact, ServerFact } from '../stored/member.ts';
import { type UnreadableRow, readRow } from '../stored/read.ts';
import { InstanceStateFact } from '../stored/transitions.ts';
import { WarningFact } from '../stored/warning.ts';

/**
 * The history records that are valid at one time, parsed and grouped by kind. Maps are keyed by member name.
 */
export type DecodedFacts = {
  frame: FrameFact | undefined;
  slowPolls: SlowPollsFact | undefined;
  members: Map<string, MemberFact>;
  hosts: Map<string, HostFact>;
  pools: Map<string, PoolsFact>;
  counts: Map<string, CountsFact>;
  servers: Map<string, ServerFact>;
  hardware: Map<string, HardwareFact>;
  instances: Instance[];
  instanceProblems: InstanceProblem[];
  problems: ProblemRecord[];
  records: InstanceRecord[];
  addresses: AddressesFact[];
  warnings: Warning[];
  /** The records that failed to parse. They are missing from the other fields. */
  unreadable: UnreadableRow[];
};

export function decodeFacts(facts: readonly Fact[]): DecodedFacts {
  const unreadable: UnreadableRow[] = [];
  const byKind = Map.groupBy(facts, ({ kind }) => (memberOfInstanceKind(kind) === null ? kind : 'instance'));
  const read = <T>(kind: string, schema: z.ZodMiniType<T>): [name: string, value: T][] =>
    (byKind.get(kind) ?? []).flatMap((fact) => {
      const value = readRow(schema, fact, unreadable);
      return value === undefined ? [] : [[fact.name, value]];
    });
  return {
    frame: new Map(read('frame', FrameFact)).get(''),
    slowPolls: new Map(read('rings', SlowPollsFact)).get(''),
    members: new Map(read('member', MemberFact)),
    hosts: new Map(read('host', HostFact)),
    pools: new Map(read('pools', PoolsFact)),
    counts: new Map(read('counts', CountsFact)),
    servers: new Map(read('server', ServerFact)),
    hardware: new Map(read('hardware', HardwareFact)),
    instances: read('instance', InstanceFact).map(([, value]) => value),
    instanceProblems: read('instance-problem', InstanceProblemFact).map(([, value]) => value),
    // A problem with a code that this version does not know counts as unreadable.
    problems: read('problem', ProblemRecord).map(([, value]) => value),
    records: read('instance-state', InstanceStateFact).map(([, value]) => value),
    addresses: read('addresses', AddressesFact).map(([, value]) => value),
    warnings: read('warning', WarningFact).map(([, value]) => value),
    unreadable,
  };
}
