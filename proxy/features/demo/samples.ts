import { totalInstances } from '#core/domain/instances/instance.ts';
import { type Metric, poolMetric, toStoredValue } from '#core/domain/resources/metrics.ts';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import { MINUTE, QUARTER, RAW, floorTo } from '#core/history/sql/samples/tiers.ts';
import type { Sample } from '#core/history/store.ts';
import { type Random, seededRandom } from '#sim/random.ts';
import { OVERLOAD, leadUpOf, overloadBytesOf, progressIn } from './story.ts';
import type { DemoClusterState, DemoTimeline } from './timeline.ts';

/** The response time just before the overloaded member hangs. */
const PEAK_LATENCY_MS = 840;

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
      endMs,
    );
  }
}

function samplesAt(
  times: readonly number[],
  now: DemoClusterState,
  past: DemoTimeline,
  endMs: number,
): Sample[] {
  const leadUp = leadUpOf(OVERLOAD, endMs);
  const random = seededRandom(times[0] ?? 0);
  const samples: Sample[] = [];
  for (const { server_name: member } of now.snapshot.members) {
    const baseline = baselineOf(now, member);
    for (const atMs of times) {
      const isReachable = past.answers(member, atMs);
      const overload = member === OVERLOAD.member ? progressIn(leadUp, atMs) : 0;
      const measured = isReachable ? measuredAt(baseline, atMs, overload, random) : [];
      const pools = isReachable ? poolsAt(now, past, member, atMs) : [];
      for (const [metric, value] of [['answered', isReachable ? 1 : 0] as const, ...measured, ...pools]) {
        const stored = toStoredValue(metric, value);
        samples.push({ member, metric, atMs, count: 1, min: stored, sum: stored, max: stored });
      }
    }
  }
  return samples;
}

/** The finest step that the store keeps for that time. With fewer samples, a chart would show gaps. */
function stepAt(atMs: number, endMs: number): number {
  if (atMs >= floorTo(endMs - DEMO_RETENTION.rawMs, MINUTE.chunkMs)) return RAW.stepMs;
  return atMs >= floorTo(endMs - DEMO_RETENTION.minuteMs, QUARTER.chunkMs) ? MINUTE.stepMs : QUARTER.stepMs;
}

function timesBetween(fromMs: number, toMs: number, endMs: number): number[] {
  const times: number[] = [];
  let atMs = fromMs;
  while (atMs < toMs) {
    times.push(atMs);
    const step = stepAt(atMs, endMs);
    atMs = atMs - (atMs % step) + step;
  }
  return times;
}

type Baseline = {
  load: number;
  memoryBytes: number;
  overloadBytes: number;
  freeBytes: number;
  processes: number;
  instances: number;
};

function baselineOf({ snapshot, detail }: DemoClusterState, name: string): Baseline {
  const vitals = snapshot.members.find(({ server_name }) => server_name === name)?.vitals;
  return {
    load: Math.max(0.3, vitals?.load?.[1] ?? 1),
    memoryBytes: vitals?.memory?.usedBytes ?? 0,
    overloadBytes: overloadBytesOf(snapshot),
    freeBytes: vitals?.memory?.freeBytes ?? 0,
    processes: detail(name)?.state.value?.sysinfo.processes ?? 0,
    instances: vitals?.instances ? totalInstances(vitals.instances) : 0,
  };
}

type Value = readonly [Metric, number];

/** Load follows a daily cycle, and the values get random jitter. `overload` is between 0 and 1. */
function measuredAt(baseline: Baseline, atMs: number, overload: number, random: Random): Value[] {
  const daylight = 1 + 0.5 * Math.sin((2 * Math.PI * (atMs % DAY_MS)) / DAY_MS - Math.PI / 2);
  const jitter = (value: number, spread: number): number => value * (1 + spread * (random() - 0.5));
  const load = baseline.load * daylight;
  const addedBytes = overload * baseline.overloadBytes;
  const moved = jitter(baseline.memoryBytes, 0.02) - baseline.memoryBytes + addedBytes;
  const addedLoad = overload * OVERLOAD.addedCores;
  return [
    // The daemon slows down only when the memory is almost used up.
    ['latency', jitter(3, 0.8) + overload ** 40 * PEAK_LATENCY_MS],
    ['load1', jitter(load, 0.5) + addedLoad],
    ['load5', jitter(load, 0.3) + addedLoad],
    ['load15', jitter(load, 0.2) + overload * addedLoad],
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
