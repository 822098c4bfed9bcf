/** The lines of "Worth a look" for one cluster. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { openWithCode } from '#core/domain/problems/record.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { instanceLink, pathOf, sentence, strong } from '#core/domain/text/parts.ts';
import { formatBytes, formatCount, formatCpu } from '#core/domain/text/quantities.ts';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import type { Overload, InstanceAtLimit } from '#core/history/read/breakdown/saturation.ts';
import type { DigestFinding } from '#core/wire/digest.ts';
import { describeTimeLeft } from '../resilience/rules/findings.ts';
import type { ResilienceFinding } from '../resilience/wire/resilience.ts';
import type { ClusterFacts, FillingPool } from './read.ts';

/** `others` describes lines of this kind that do not fit, and links to them. */
export type FindingCandidate = DigestFinding & { others: { noun: string; path: string } };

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

function describeHours(ms: number, isLowerBound = false): string {
  const hours = Math.min(24, (isLowerBound ? Math.floor : Math.round)(ms / HOUR_MS));
  return `${isLowerBound ? 'at least ' : ''}${hours} of the last 24 hours`;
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

function limitLine({ key: cluster, atMs }: ClusterFacts, time: InstanceAtLimit): FindingCandidate {
  const { topic, format } = LIMITS[time.figure];
  const name = instanceLink(cluster, time, { range: time.ms < HOUR_MS ? '1h' : '24h', at: atMs });
  const reached = strong(time.state === 'former' ? 'at its former limit' : 'at its limit');
  const limit = sentence`${reached} of ${format(time.limit)}`;
  const parts =
    time.ms < HOUR_MS
      ? sentence`${name} has been ${limit} for at least 10 minutes.`
      : sentence`${name} was ${limit} for ${describeHours(time.ms, time.isLowerBound)}${isOngoing(time) ? ', and still is' : ''}.`;
  const path = pathOf(['clusters', cluster, 'usage'], { range: '24h', list: 'all', at: atMs });
  return { cluster, topic, parts, others: { noun: 'reached limit', path } };
}

function loadLine(
  { key: cluster, atMs }: ClusterFacts,
  { member, ms, peakAtMs, topUser }: Overload,
): FindingCandidate {
  const query = { range: '24h', time: peakAtMs, at: atMs };
  const name = { text: member, path: pathOf(['clusters', cluster, 'members', member, 'usage'], query) };
  const user = topUser && sentence` ${instanceLink(cluster, topUser, query)} used most of its CPU then.`;
  return {
    cluster,
    topic: 'Load',
    parts: sentence`${name} was ${strong('overloaded')} for ${describeHours(ms)}.${user ?? ''}`,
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

/** Returns one list for each kind of line, with the most important kind and line first. What the band shows is omitted. */
export function findingsOf(facts: ClusterFacts, projects: readonly string[] | null): FindingCandidate[][] {
  const { snapshot, pools, saturation, findings } = facts;
  const fullPools = openWithCode('pool-full', snapshot).map(({ subject }) => subject);
  const fullInstances = new Set(
    openWithCode('instance-memory-full', snapshot).map(({ subject }) =>
      qualifiedName({ ...subject, name: subject.name ?? '' }),
    ),
  );
  const limits = saturation.atLimit
    .filter((each) => (each.ms >= HOUR_MS || isOngoing(each)) && (projects?.includes(each.project) ?? true))
    .filter((each) => each.figure !== 'memory' || !fullInstances.has(qualifiedName(each)))
    .toSorted((a, b) => Number(isOngoing(b)) - Number(isOngoing(a)) || b.ms - a.ms)
    .map((each) => limitLine(facts, each));
  if (projects !== null) return [[], limits];
  const isUpgrading = snapshot.upgrade !== undefined || openWithCode('mixed-versions', snapshot).length > 0;
  return [
    pools
      .filter(({ pool, member }) => !fullPools.some((each) => each.name === pool && each.member === member))
      .map((each) => poolLine(facts, each)),
    limits,
    saturation.overloads
      .filter(({ ms }) => ms >= HOUR_MS)
      .toSorted((a, b) => b.ms - a.ms)
      .map((each) => loadLine(facts, each)),
    findings
      .filter(({ code }) => code !== 'pool-filling' && !(code === 'mixed-versions' && isUpgrading))
      .map((each) => resilienceLine(facts, each)),
  ];
}

/** Returns the reasons why lines can be missing, as clauses. */
export function doubtsOf({ saturation }: ClusterFacts): string[] {
  if (saturation.recordedMs < MIN_RECORDED_MS) return ['there is less than a day of recent history'];
  if (saturation.lacksUsage) return ['the usage of instances cannot be read'];
  return saturation.unmeasuredMs > HOUR_MS ? ['the usage of instances is missing for part of the day'] : [];
}
