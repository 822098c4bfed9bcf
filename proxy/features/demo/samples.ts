import { totalInstances } from '../../core/domain/instances/instance.ts';
import { type Metric, poolMetric, toStoredValue } from '../../core/domain/resources/metrics.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../core/domain/time.ts';
import type { Sample } from '../../core/history/store.ts';
import { type Random, seededRandom } from '../../sim/random.ts';
import type { DemoClusterState, DemoTimeline } from './timeline.ts';

/** Sample resolution by age, as needed by the hour, day, week and month charts. */
const STEPS = [
  { fromAgoMs: Number.POSITIVE_INFINITY, stepMs: 15 * MINUTE_MS },
  { fromAgoMs: DAY_MS, stepMs: 3 * MINUTE_MS },
  { fromAgoMs: HOUR_MS, stepMs: 10 * SECOND_MS },
];

/**
 * The demo needs high-resolution samples only for the last hour and day, so it retains them no longer than
 * that.
 */
export const DEMO_RETENTION = { rawMs: HOUR_MS, minuteMs: DAY_MS };

/** Yields one day at a time, newest first, because users view recent data first. */
export function* samplesByDay(now: DemoClusterState, past: DemoTimeline, endMs: number): Generator<Sample[]> {
  for (let dayMs = endMs - (endMs % DAY_MS); dayMs > past.firstMs - DAY_MS; dayMs -= DAY_MS) {
    const times = timesBetween(Math.max(dayMs, past.firstMs), Math.min(dayMs + DAY_MS, endMs), endMs);
    yield samplesAt(
      times.filter((atMs) => atMs < past.stopped.fromMs || atMs >= past.stopped.toMs),
      now,
      past,
    );
  }
}

function samplesAt(times: readonly number[], now: DemoClusterState, past: DemoTimeline): Sample[] {
  const random = seededRandom(times[0] ?? 0);
  const samples: Sample[] = [];
  for (const { server_name: member } of now.snapshot.members) {
    const baseline = baselineOf(now, member);
    for (const atMs of times) {
      const isReachable = past.answers(member, atMs);
      const measured = isReachable ? measuredAt(baseline, atMs, random) : [];
      const pools = isReachable ? poolsAt(now, past, member, atMs) : [];
      for (const [metric, value] of [['answered', isReachable ? 1 : 0] as const, ...measured, ...pools]) {
        const stored = toStoredValue(metric, value);
        samples.push({ member, metric, atMs, count: 1, min: stored, sum: stored, max: stored });
      }
    }
  }
  return samples;
}

function timesBetween(fromMs: number, toMs: number, endMs: number): number[] {
  const times: number[] = [];
  let atMs = fromMs;
  while (atMs < toMs) {
    times.push(atMs);
    const step = STEPS.findLast(({ fromAgoMs }) => endMs - atMs <= fromAgoMs)?.stepMs ?? MINUTE_MS;
    atMs = atMs - (atMs % step) + step;
  }
  return times;
}

type Baseline = {
  load: number;
  memoryBytes: number;
  freeBytes: number;
  processes: number;
  instances: number;
};

function baselineOf({ snapshot, detail }: DemoClusterState, name: string): Baseline {
  const vitals = snapshot.members.find(({ server_name }) => server_name === name)?.vitals;
  return {
    load: Math.max(0.3, vitals?.load?.[1] ?? 1),
    memoryBytes: vitals?.memory?.usedBytes ?? 0,
    freeBytes: vitals?.memory?.freeBytes ?? 0,
    processes: detail(name)?.state.value?.sysinfo.processes ?? 0,
    instances: vitals?.instances ? totalInstances(vitals.instances) : 0,
  };
}

type Value = readonly [Metric, number];

/** Load follows a daily cycle, and the values get random jitter. */
function measuredAt(baseline: Baseline, atMs: number, random: Random): Value[] {
  const daylight = 1 + 0.5 * Math.sin((2 * Math.PI * (atMs % DAY_MS)) / DAY_MS - Math.PI / 2);
  const jitter = (value: number, spread: number): number => value * (1 + spread * (random() - 0.5));
  const load = baseline.load * daylight;
  const moved = jitter(baseline.memoryBytes, 0.06) - baseline.memoryBytes;
  return [
    ['latency', jitter(3, 0.8)],
    ['load1', jitter(load, 0.9)],
    ['load5', jitter(load, 0.4)],
    ['load15', jitter(load, 0.2)],
    ['memoryUsed', baseline.memoryBytes + moved],
    ['memoryFree', Math.max(0, baseline.freeBytes - moved)],
    ['processes', jitter(baseline.processes, 0.1)],
    ['instances', baseline.instances],
  ];
}

const poolsAt = ({ detail }: DemoClusterState, past: DemoTimeline, member: string, atMs: number): Value[] =>
  (detail(member)?.pools.value ?? []).flatMap(({ name, space }) => {
    if (space === null) return [];
    const share = past.fill(member, name, atMs);
    return [[poolMetric(name), share === null ? space.used : share * space.total] as const];
  });
