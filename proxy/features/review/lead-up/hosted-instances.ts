/** Relates the usage before an incident to the instance lists of that time. */

import { instanceId } from '#core/domain/instances/instance.ts';
import type { UsagePoint } from '#core/history/store.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { HostedUsage } from './top-instances.ts';

/** The instances at `startMs`, or null if they are unknown, and those at the onset. */
export type InstanceLists = {
  startMs: number;
  earlier: readonly MonitoredInstance[] | null;
  listed: readonly MonitoredInstance[];
};

/** Gives the points from before a rename the instance's new name. */
function withLastNames(points: readonly UsagePoint[], listed: readonly MonitoredInstance[]): UsagePoint[] {
  const renames = Map.groupBy(
    listed
      .flatMap(({ project, name, formerly }) => (formerly ? { ...formerly, to: { project, name } } : []))
      .toSorted((a, b) => a.atMs - b.atMs),
    instanceId,
  );
  return points.map((point) => {
    const rename = renames.get(instanceId(point))?.find(({ atMs }) => point.atMs < atMs);
    return rename ? { ...point, ...rename.to } : point;
  });
}

/** `points` are those with a size for a pool, and those with a memory figure for a member. */
export function hostedInstances(
  { kind, name, member }: ProblemSubject,
  points: readonly UsagePoint[],
  { startMs, earlier, listed }: InstanceLists,
): Required<Pick<HostedUsage, 'points' | 'existed' | 'hasUnmeasured'>> {
  const isPool = kind === 'pool';
  const isHere = ({ location }: MonitoredInstance): boolean => member === null || location === member;
  const byId = new Map(listed.map((each) => [instanceId(each), each]));
  const earlierById = new Map(earlier?.map((each) => [instanceId(each), each]));
  const earlierByUuid = new Map(earlier?.map((each) => [each.uuid, each]));
  const named = withLastNames(points, listed);
  const own = isPool
    ? named.filter((point) => byId.get(instanceId(point))?.placement?.rootPool === name)
    : named;
  const measured = new Set(own.map(instanceId));

  function existed(point: UsagePoint): boolean {
    const { uuid, formerly, createdAtMs } = byId.get(instanceId(point)) ?? {};
    const before =
      (uuid === undefined ? undefined : earlierByUuid.get(uuid)) ??
      earlierById.get(instanceId(formerly && formerly.atMs > startMs ? formerly : point));
    if (before !== undefined) return isHere(before) && (isPool || before.status !== 'Stopped');
    // Memory is read from an instance's start, but a size can first be read much later.
    return isPool && !(typeof createdAtMs === 'number' && createdAtMs > startMs);
  }

  const hasUnmeasured = listed.some(
    (each) =>
      isHere(each) &&
      (isPool ? each.placement?.rootPool === name : each.status === 'Running') &&
      !measured.has(instanceId(each)),
  );
  return { points: own, existed, hasUnmeasured };
}
