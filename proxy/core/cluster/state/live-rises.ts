/** Joins the earlier usage from the history with the latest readings, so that a problem can name what grew. */

import { instanceId } from '#core/domain/instances/instance.ts';
import type { RisesOf } from '#core/domain/resources/named-user.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import type { Holder, Rise } from '#core/domain/resources/top-user.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { MemberDetails } from './member-details.ts';

/** The history of a new problem can lack its latest minute, so the pause grows with the problem's age. */
const PAUSE = { minMs: 20 * SECOND_MS, maxMs: 10 * MINUTE_MS };

type Recorded = {
  level: string;
  sinceMs: number;
  readAtMs: number;
  askedAtMs: number;
  rises: readonly Rise[];
};

export type LiveRisesDeps = {
  details: Pick<MemberDetails, 'usage' | 'instances' | 'volumes'>;
  read: HistoryReader['rises'];
};

const usedOf = (vitals: MemberMetrics, { kind, name }: ProblemSubject): number | undefined =>
  kind === 'pool'
    ? poolSpacesOf(vitals).find((pool) => pool.name === name)?.usedBytes
    : (vitals.memory?.usedBytes ?? undefined);

/** Call the returned function with the members of every snapshot. It never waits for the history. */
export function createLiveRises({
  details: { usage, instances, volumes },
  read,
}: LiveRisesDeps): (members: readonly Member[], nowMs: number) => RisesOf {
  const bySubject = new Map<string, Recorded>();

  function recordedOf({ subject, level }: Parameters<RisesOf>[0], member: string, nowMs: number): Recorded {
    const key = JSON.stringify([subject.kind, subject.name, subject.member]);
    const own = bySubject.getOrInsert(key, { level: '', sinceMs: 0, readAtMs: 0, askedAtMs: 0, rises: [] });
    if (own.level !== level) Object.assign(own, { level, sinceMs: nowMs, readAtMs: 0 });
    own.askedAtMs = nowMs;
    const pauseMs = Math.min(PAUSE.maxMs, Math.max(PAUSE.minMs, own.readAtMs - own.sinceMs));
    if (Math.abs(nowMs - own.readAtMs) >= pauseMs) {
      own.readAtMs = nowMs;
      const pool = subject.kind === 'pool' ? subject.name : null;
      void read({ member, pool, atMs: nowMs }).then((found) => (own.rises = (found.ok && found.value) || []));
    }
    return own;
  }

  /** `first` is set only for an instance that began to hold anything after `sinceMs`. */
  function holdersOf(
    subject: ProblemSubject,
    hosts: readonly string[],
    sinceMs: number,
    nowMs: number,
  ): Holder[] {
    const isPool = subject.kind === 'pool';
    const ownVolumes = volumes
      .sizes()
      .filter(({ pool, member }) => isPool && pool === subject.name && member === (subject.member ?? ''));
    const readings = [...usage.readings(hosts, nowMs), ...usage.stopped(hosts, nowMs)].flatMap((reading) => {
      const instance = instances.lastReading(reading);
      if (isPool && instance?.placement?.rootPool !== subject.name) return [];
      return { reading, beganAtMs: (isPool ? instance?.createdAtMs : instance?.lastUsedAtMs) ?? 0 };
    });
    return [...readings, ...ownVolumes.map((reading) => ({ reading, beganAtMs: 0 }))].flatMap(
      ({ reading, beganAtMs }) => {
        const {
          project,
          name,
          member,
          observedAtMs,
          sizeAtMs = observedAtMs,
          sizeMeasure: measure,
        } = reading;
        const amount = (isPool ? reading.sizeBytes : reading.memoryBytes) ?? null;
        if (amount === null) return [];
        const last = isPool ? { amount, atMs: sizeAtMs, measure } : { amount, atMs: observedAtMs };
        const first = beganAtMs > sinceMs ? { ...last, amount: 0, atMs: beganAtMs } : undefined;
        return { project, name, member, first, last };
      },
    );
  }

  return (members, nowMs) => {
    for (const [key, { askedAtMs }] of bySubject)
      if (Math.abs(nowMs - askedAtMs) > MINUTE_MS) bySubject.delete(key);
    return (problem) => {
      const { subject } = problem;
      const hosts = members.filter(({ server_name }) => (subject.member ?? server_name) === server_name);
      const reporters = hosts.filter(({ vitals }) => usedOf(vitals, subject) !== undefined);
      const reporter = reporters.find(({ probe }) => probe.state === 'answering') ?? reporters[0];
      if (reporter === undefined) return [];
      const { rises, readAtMs } = recordedOf(problem, reporter.server_name, nowMs);
      const current = holdersOf(
        subject,
        hosts.map(({ server_name }) => server_name),
        readAtMs,
        nowMs,
      );
      return rises.map(({ first, holders }) => {
        const earlier = new Map(holders.map((each) => [instanceId(each), each]));
        return {
          first,
          last: usedOf(reporter.vitals, subject) ?? first,
          holders: current.map((each) => {
            const { first: known = each.first, between } = earlier.get(instanceId(each)) ?? {};
            return { ...each, first: known, between };
          }),
        };
      });
    };
  };
}
