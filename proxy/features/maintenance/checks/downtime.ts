/** Reports the downtime of every instance that was running when its member's turn started. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { MIGRATED, instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { isRunningStatus } from '#core/domain/instances/instance.ts';
import { UNKNOWN, compareInstances } from '#core/domain/instances/instance.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceDowntime } from '#core/wire/maintenance-run.ts';
import { type Observation, addUpDowntime } from './instance-downtime.ts';
import { listInstances } from './instances.ts';
import type { Baseline, SeenInstance, Turn } from './types.ts';

const EVENT_PAGES = { size: 1000, max: 100 };

const EVENT_KINDS: ReadonlyMap<string, 'stop' | 'start' | 'move'> = new Map([
  ['instance-shutdown', 'stop'],
  ['instance-stopped', 'stop'],
  ['instance-started', 'start'],
  [MIGRATED, 'move'],
]);

type Instances = ReadonlyMap<string, SeenInstance>;
type Stay = {
  turn: Turn;
  before: NonNullable<Baseline['running']>[number];
  readings: { atMs: number; instances: Instances }[];
  isIdle: boolean;
};

const byKey = (instances: readonly SeenInstance[]): Instances =>
  new Map(instances.map((each) => [instanceKey(each), each]));

/**
 * Call it with `endedAtMs` when the run ends, and store the result. For an active run it sends no request to
 * the cluster, so that the load does not depend on the number of viewers.
 */
export async function computeDowntime(
  cluster: Cluster,
  turns: readonly Turn[],
  endedAtMs: number | null,
  now: () => number,
): Promise<InstanceDowntime[]> {
  const stays = turns.flatMap((turn) => {
    const readings = (turn.sightings ?? []).map(({ atMs, instances }) => ({
      atMs,
      instances: byKey(instances),
    }));
    return (turn.baseline.running ?? []).map((before): Stay => ({
      turn,
      before,
      readings,
      isIdle: cluster.members.instances.isIdle(before),
    }));
  });
  if (stays.length === 0) return [];
  const endMs = endedAtMs ?? now();
  const fromMs = Math.min(...turns.map(({ startedAtMs }) => startedAtMs));
  const listed = endedAtMs === null ? null : await listInstances(cluster);
  const final = listed?.ok === true ? byKey(listed.value) : null;
  const events = Map.groupBy(await readEvents(cluster, fromMs, endMs), (event) =>
    instanceKey(instanceOf(event) ?? { project: '', name: '' }),
  );
  return [...Map.groupBy(stays, ({ before }) => instanceKey(before))]
    .flatMap(([key, own]) => reportInstance(key, own, events.get(key) ?? [], final, endMs))
    .toSorted((a, b) => (b.downtimeMs ?? -1) - (a.downtimeMs ?? -1) || compareInstances(a, b));
}

/** Returns the events oldest first. If the history is unreadable, the report falls back to upper bounds. */
async function readEvents(cluster: Cluster, fromMs: number, endMs: number): Promise<LifecycleEvent[]> {
  // The latest events may not have been written yet.
  const events: LifecycleEvent[] = cluster
    .view()
    .events.filter(({ atMs }) => atMs >= fromMs && atMs <= endMs);
  const query = { fromMs, toMs: endMs + 1, kinds: ['lifecycle'] as const, limit: EVENT_PAGES.size };
  let cursor: string | undefined;
  for (let pages = 0; pages < EVENT_PAGES.max; pages += 1) {
    const page = await cluster.history.occurrences({ ...query, cursor });
    if (!page.ok) break;
    events.push(...page.value.items.flatMap((item) => (item.kind === 'lifecycle' ? item.event : [])));
    cursor = page.value.next ?? undefined;
    if (cursor === undefined) break;
  }
  const unique = new Map(
    events.map((event) => [JSON.stringify([event.atMs, event.action, event.source, event.project]), event]),
  );
  return [...unique.values()].toReversed().toSorted((a, b) => a.atMs - b.atMs);
}

const seen = (atMs: number, instance: SeenInstance | undefined, wasAtRisk: boolean): Observation => ({
  kind: 'seen',
  atMs,
  isRunning: instance !== undefined && isRunningStatus(instance.status),
  location: instance?.location ?? null,
  lastStart: instance?.lastStart ?? '',
  wasAtRisk,
});

function observationsOf(key: string, { turn, before, readings, isIdle }: Stay): Observation[] {
  const { startedAtMs, verifiedAtMs } = turn;
  const observations = [
    seen(startedAtMs, before, false),
    ...readings.map(({ atMs, instances }) => seen(atMs, instances.get(key), true)),
  ];
  // The verification accepts a deleted ephemeral instance and one that a user stopped.
  if (verifiedAtMs === null || before.isEphemeral || isIdle) return observations;
  const location = before.isDisplaced ? null : turn.member;
  return [
    ...observations,
    {
      kind: 'seen',
      atMs: verifiedAtMs,
      isRunning: true,
      location,
      lastStart: '',
      wasAtRisk: !before.isDisplaced,
    },
  ];
}

function reportInstance(
  key: string,
  stays: readonly Stay[],
  events: readonly LifecycleEvent[],
  final: Instances | null,
  endMs: number,
): InstanceDowntime[] {
  const [first, last] = [stays[0], stays.at(-1)];
  if (first === undefined || last === undefined) return [];
  const observations = [
    ...events.flatMap(({ action, atMs, location }): Observation[] => {
      const kind = EVENT_KINDS.get(action);
      return kind === undefined || atMs <= first.turn.startedAtMs ? [] : [{ kind, atMs, location }];
    }),
    ...stays.flatMap((stay) => observationsOf(key, stay)),
    ...(final === null ? [] : [seen(endMs, final.get(key), last.turn.verifiedAtMs === null)]),
  ].toSorted((a, b) => a.atMs - b.atMs);

  const { project, name } = first.before;
  const { member } = first.turn;
  if (observations.length === 1)
    return [
      {
        project,
        name,
        member,
        interruptions: 0,
        downtimeMs: null,
        isExact: false,
        status: UNKNOWN,
        location: member,
      },
    ];
  const { isRunning, ...downtime } = addUpDowntime(observations, endMs);
  const current = final?.get(key);
  const inferred = final === null ? (isRunning ? 'Running' : 'Stopped') : 'Deleted';
  const lastLocation = observations.findLast(
    ({ kind, location }) => kind !== 'move' && location !== null,
  )?.location;
  return [
    {
      project,
      name,
      member,
      ...downtime,
      status: current?.status ?? inferred,
      location: lastLocation ?? member,
    },
  ];
}
