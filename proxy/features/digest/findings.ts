/** The lines of "Worth a look" for one cluster. */

import { ignores } from '#core/domain/instances/instance-ignore.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { openWithCode } from '#core/domain/problems/record.ts';
import { haveSameLimit } from '#core/domain/resources/at-limit.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { instanceLink, pathOf, sentence, strong } from '#core/domain/text/parts.ts';
import { formatBytes, formatCount, formatCpu } from '#core/domain/text/quantities.ts';
import { formatUtcTimestamp } from '#core/domain/text/utc.ts';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import type { Overload, InstanceAtLimit } from '#core/history/read/breakdown/saturation.ts';
import { describeTimeLeft } from '../resilience/rules/findings.ts';
import type { ResilienceFinding } from '../resilience/wire/resilience.ts';
import type { ClusterFacts, DayOfSaturation, FillingPool } from './read.ts';
import { type FindingCandidate, warningLines } from './reported.ts';

/** A restart of Rollcall or its host is no reason for doubt. */
const MIN_RECORDED_MS = DAY_MS - HOUR_MS;

const LIMITS = {
  cpu: { topic: 'CPU', format: (cores: number) => `${formatCpu(cores)} CPU` },
  memory: { topic: 'Memory', format: formatBytes },
  processes: { topic: 'Processes', format: (count: number) => `${formatCount(count)} processes` },
} as const;

const TOPICS: Partial<Record<ResilienceFinding['code'], string>> = {
  'mixed-kernels': 'Versions',
  'mixed-versions': 'Versions',
};

const isOngoing = ({ state }: InstanceAtLimit): boolean => state === 'ongoing';

/** `dayToMs` is the end of the day that a line describes, unless that is the last one. */
type Dated<T> = T & { dayToMs: number | null; otherDays: number };

function describeHours({ ms, dayToMs, otherDays }: Dated<{ ms: number }>, isLowerBound = false): string {
  const hours = Math.min(24, (isLowerBound ? Math.floor : Math.round)(ms / HOUR_MS));
  const day = dayToMs === null ? 'last 24 hours' : `24 hours before ${formatUtcTimestamp(dayToMs)}`;
  return `${isLowerBound ? 'at least ' : ''}${hours} of the ${day}${describeOtherDays(otherDays)}`;
}

const describeOtherDays = (count: number): string =>
  count === 0 ? '' : `, and on ${counted(count, 'other day')}`;

/** Keeps one day for each subject: the first in `order`. */
function chooseDays<T>(
  { saturation, earlierDays, toMs }: ClusterFacts,
  select: (day: DayOfSaturation) => T[],
  keyOf: (item: T) => string,
  order: (a: T, b: T) => number,
): Dated<T>[] {
  const all = [{ ...saturation, toMs }, ...earlierDays].flatMap((day) =>
    select(day).map((item) => ({ ...item, dayToMs: day.toMs === toMs ? null : day.toMs })),
  );
  return [...Map.groupBy(all.toSorted(order), keyOf).values()].flatMap(([first, ...others]) =>
    first === undefined ? [] : [{ ...first, otherDays: others.length }],
  );
}

/** The limits of an earlier day, as they stand at the end of the range. */
function withCurrentState(
  { activity }: ClusterFacts,
  atLimit: readonly InstanceAtLimit[],
): InstanceAtLimit[] {
  return atLimit.flatMap((each): InstanceAtLimit[] => {
    const instance = activity.instances.find(
      ({ project, name }) => project === each.project && name === each.name,
    );
    if (instance === undefined || ignores(instance, 'at-limit')) return [];
    return [{ ...each, state: haveSameLimit(each.figure, each.settings, instance) ? 'past' : 'former' }];
  });
}

function poolLine({ key: cluster, snapshot, atMs }: ClusterFacts, pool: FillingPool): FindingCandidate {
  const { grower, member, tabOf } = pool;
  const isAlone = isStandalone(snapshot);
  const path = pathOf(['clusters', cluster, 'members', tabOf, 'storage'], { range: '7d', at: atMs });
  const name = { text: member === null || isAlone ? pool.pool : `${pool.pool} on ${member}`, path };
  const growth =
    grower &&
    sentence` ${{ text: grower.name, path }} grew by ${formatBytes(grower.bytes)} in ${formatDuration(grower.ms)}.`;
  return {
    cluster,
    topic: 'Space',
    parts: sentence`Pool ${name} will be full ${strong(describeTimeLeft(pool))} at its current growth.${growth ?? ''}`,
    others: {
      noun: 'filling pool',
      path: isAlone ? path : pathOf(['clusters', cluster, 'resilience'], { at: atMs }),
    },
  };
}

function limitLine({ key: cluster, atMs }: ClusterFacts, time: Dated<InstanceAtLimit>): FindingCandidate {
  const { topic, format } = LIMITS[time.figure];
  const name = instanceLink(cluster, time, {
    range: time.ms < HOUR_MS ? '1h' : '24h',
    at: time.dayToMs ?? atMs,
  });
  const reached = strong(time.state === 'former' ? 'at its former limit' : 'at its limit');
  const limit = sentence`${reached} of ${format(time.limit)}`;
  const parts =
    time.ms < HOUR_MS
      ? sentence`${name} has been ${limit} for at least 10 minutes${describeOtherDays(time.otherDays)}.`
      : sentence`${name} was ${limit} for ${describeHours(time, time.isLowerBound)}${isOngoing(time) ? ', and still is' : ''}.`;
  const path = pathOf(['clusters', cluster, 'usage'], { range: '24h', list: 'all', at: atMs });
  return { cluster, topic, parts, others: { noun: 'reached limit', path } };
}

function loadLine({ key: cluster, atMs }: ClusterFacts, overload: Dated<Overload>): FindingCandidate {
  const { member, peakAtMs, topUser, dayToMs } = overload;
  const query = { range: '24h', time: peakAtMs, at: dayToMs ?? atMs };
  const name = { text: member, path: pathOf(['clusters', cluster, 'members', member, 'usage'], query) };
  const user = topUser && sentence` ${instanceLink(cluster, topUser, query)} used most of its CPU then.`;
  return {
    cluster,
    topic: 'Load',
    parts: sentence`${name} was ${strong('overloaded')} for ${describeHours(overload)}.${user ?? ''}`,
    others: {
      noun: 'overloaded member',
      path: pathOf(['clusters', cluster, 'usage'], { range: '24h', at: atMs }),
    },
  };
}

function resilienceLine(
  { key: cluster, atMs }: ClusterFacts,
  { code, text }: ResilienceFinding,
): FindingCandidate {
  const path = pathOf(['clusters', cluster, 'resilience'], { at: atMs });
  const parts = [{ text, path }];
  return { cluster, topic: TOPICS[code] ?? 'Resilience', parts, others: { noun: 'finding', path } };
}

/** Returns one list for each kind of line, with the most important kind and line first. A problem is not repeated. */
export function findingsOf(facts: ClusterFacts, projects: readonly string[] | null): FindingCandidate[][] {
  const { snapshot, pools, findings, toMs } = facts;
  const fullPools = openWithCode('pool-full', snapshot).map(({ subject }) => subject);
  const fullInstances = new Set(
    openWithCode('instance-memory-full', snapshot).map(({ subject }) =>
      qualifiedName({ ...subject, name: subject.name ?? '' }),
    ),
  );
  const limits = chooseDays(
    facts,
    (day) =>
      (day.toMs === toMs ? day.atLimit : withCurrentState(facts, day.atLimit))
        .filter(
          (each) => (each.ms >= HOUR_MS || isOngoing(each)) && (projects?.includes(each.project) ?? true),
        )
        .filter((each) => each.figure !== 'memory' || !fullInstances.has(qualifiedName(each))),
    (each) => `${qualifiedName(each)} ${each.figure} ${each.limit}`,
    (a, b) => Number(isOngoing(b)) - Number(isOngoing(a)) || b.ms - a.ms,
  ).map((each) => limitLine(facts, each));
  const warnings = warningLines(facts, projects);
  if (projects !== null) return [warnings, limits];
  const overloads = chooseDays(
    facts,
    (day) => day.overloads.filter(({ ms }) => ms >= HOUR_MS),
    ({ member }) => member,
    (a, b) => b.ms - a.ms,
  );
  const isRepeated: Partial<Record<ResilienceFinding['code'], boolean>> = {
    'pool-filling': true,
    'mixed-versions': snapshot.upgrade !== undefined || openWithCode('mixed-versions', snapshot).length > 0,
    'voters-in-one-domain': openWithCode('failure-domain', snapshot).length > 0,
  };
  const filling = pools.filter(
    ({ pool, member }) => !fullPools.some((each) => each.name === pool && each.member === member),
  );
  return [
    warnings,
    filling.map((each) => poolLine(facts, each)),
    limits,
    overloads.map((each) => loadLine(facts, each)),
    findings.filter(({ code }) => !isRepeated[code]).map((each) => resilienceLine(facts, each)),
  ];
}

/** Returns the reasons why lines can be missing, as clauses. */
export function doubtsOf({ saturation }: ClusterFacts): string[] {
  if (saturation.recordedMs < MIN_RECORDED_MS) return ['there is less than a day of recent history'];
  if (saturation.lacksUsage) return ['the usage of instances cannot be read'];
  return saturation.unmeasuredMs > HOUR_MS ? ['the usage of instances is missing for part of the day'] : [];
}
