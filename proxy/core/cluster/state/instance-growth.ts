/** Remembers what the instances used a while ago, so that a problem can name the one that grew. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import type { InstanceUse, UsesOf } from '#core/domain/resources/named-user.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { type InstanceUsageState, WITH_PROCESSES } from './instance-usage.ts';

type Field = 'memoryBytes' | 'sizeBytes';

/** Growth is measured over one to two of these, or since Rollcall started. Disks fill more slowly than memory. */
const PERIODS_MS: Readonly<Record<Field, number>> = { memoryBytes: HOUR_MS, sizeBytes: 12 * HOUR_MS };

/** By qualified name. Null is unknown, and an instance that is missing used nothing. */
type Amounts = Map<string, number | null>;
type Baseline = { atMs: number; amounts: Amounts; vitals: MemberMetrics };
type Baselines = { older: Baseline; newer: Baseline; readAtMs: number };

export type GrowthSources = {
  usage: Pick<InstanceUsageState, 'readings' | 'stopped' | 'counters'>;
  listed: () => readonly MonitoredInstance[] | null;
};

const usedOf = (vitals: MemberMetrics, { kind, name }: ProblemSubject): number | undefined =>
  kind === 'pool'
    ? poolSpacesOf(vitals).find((pool) => pool.name === name)?.usedBytes
    : (vitals.memory?.usedBytes ?? undefined);

/** Call the returned function with the members of every snapshot. */
export function trackGrowth({
  usage,
  listed,
}: GrowthSources): (members: readonly Member[], nowMs: number) => UsesOf {
  const baselines: Record<Field, Map<string, Baselines>> = { memoryBytes: new Map(), sizeBytes: new Map() };

  function amountsOn(member: string, field: Field, nowMs: number): Amounts {
    const users = (listed() ?? []).filter(
      ({ location, status }) => location === member && (field === 'sizeBytes' || WITH_PROCESSES.has(status)),
    );
    const amounts: Amounts = new Map(users.map((each) => [qualifiedName(each), null]));
    for (const each of [...usage.readings([member], nowMs), ...usage.stopped([member], nowMs)])
      amounts.set(qualifiedName(each), each[field] ?? null);
    return amounts;
  }

  function observe({ server_name: member, vitals }: Member, field: Field, nowMs: number): void {
    const [readAtMs, known] = [usage.counters(member, nowMs)?.atMs, baselines[field].get(member)];
    if (readAtMs === undefined || readAtMs === known?.readAtMs) return;
    const current = { atMs: readAtMs, amounts: amountsOn(member, field, nowMs), vitals };
    const { older, newer } = known ?? { older: current, newer: current };
    // A size is first known some time after the instance is listed, which is no growth.
    for (const { amounts } of [older, newer])
      for (const [name, amount] of amounts)
        if (amount === null) amounts.set(name, current.amounts.get(name) ?? null);
    const isDue = readAtMs - newer.atMs >= PERIODS_MS[field];
    baselines[field].set(member, { older: isDue ? newer : older, newer: isDue ? current : newer, readAtMs });
  }

  function usesOf(subject: ProblemSubject, members: readonly Member[], nowMs: number): ReturnType<UsesOf> {
    const field = subject.kind === 'pool' ? 'sizeBytes' : 'memoryBytes';
    const hosts = members.flatMap(({ server_name: name, vitals }) => {
      const known = baselines[field].get(name);
      const isRead = (subject.member ?? name) === name && usage.counters(name, nowMs) !== undefined;
      return isRead && known ? { name, vitals, ...known } : [];
    });
    const reporter = hosts.find(({ vitals }) => usedOf(vitals, subject) !== undefined);
    if (reporter === undefined) return null;
    const inPool =
      subject.kind === 'pool'
        ? new Set(
            listed()?.flatMap((each) =>
              each.placement?.rootPool === subject.name ? qualifiedName(each) : [],
            ),
          )
        : null;
    const instances = hosts.flatMap(({ name: member, readAtMs, older: own }) =>
      [...amountsOn(member, field, nowMs)].flatMap(([name, amount]): InstanceUse[] => {
        if (amount === null || inPool?.has(name) === false) return [];
        // An instance keeps its place in a shared pool when it moves.
        const baseline = hosts.find(({ older }) => older.amounts.has(name))?.older ?? own;
        const before = baseline.amounts.get(name);
        const growth = before === null ? undefined : amount - (before ?? 0);
        return [{ name, amount, growth, atMs: readAtMs, overMs: readAtMs - baseline.atMs }];
      }),
    );
    const [amount = 0, before] = [usedOf(reporter.vitals, subject), usedOf(reporter.older.vitals, subject)];
    return { whole: { amount, growth: before === undefined ? undefined : amount - before }, instances };
  }

  return (members, nowMs) => {
    const names = new Set(members.map(({ server_name }) => server_name));
    for (const field of ['memoryBytes', 'sizeBytes'] as const) {
      for (const name of baselines[field].keys()) if (!names.has(name)) baselines[field].delete(name);
      for (const member of members) observe(member, field, nowMs);
    }
    return (subject) => usesOf(subject, members, nowMs);
  };
}
