import { totalInstances } from '../domain/instance.ts';
import { type Metric, poolMetric, toKept } from '../domain/metrics.ts';
import type { Sample } from '../history/store.ts';
import { type Random, seededRandom } from '../sim/random.ts';
import type { Known, PastMoments } from './moments.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../domain/time.ts';

/** Sample resolution by age, as needed by the hour, day, week and month charts. */
const STEPS = [
  { fromAgoMs: Number.POSITIVE_INFINITY, stepMs: 15 * MINUTE_MS },
  { fromAgoMs: DAY_MS, stepMs: 3 * MINUTE_MS },
  { fromAgoMs: HOUR_MS, stepMs: 10 * SECOND_MS },
];

/** The finer tiers only need to cover the period that is generated at their resolution. */
export const KEPT = { rawMs: HOUR_MS, minuteMs: DAY_MS };

/** Yields one day at a time, newest first, because users view recent data first. */
export function* samplesByDay(now: Known, past: PastMoments, endMs: number): Generator<Sample[]> {
  for (let dayMs = endMs - (endMs % DAY_MS); dayMs > past.firstMs - DAY_MS; dayMs -= DAY_MS) {
    const times = timesBetween(Math.max(dayMs, past.firstMs), Math.min(dayMs + DAY_MS, endMs), endMs);
    yield samplesAt(
      times.filter((atMs) => atMs < past.stopped.fromMs || atMs >= past.stopped.toMs),
      now,
      past,
    );
  }
}

function samplesAt(times: readonly number[], now: Known, past: PastMoments): Sample[] {
  const random = seededRandom(times[0] ?? 0);
  const samples: Sample[] = [];
  for (const { server_name: member } of now.snapshot.members) {
    const usual = usualOf(now, member);
    for (const atMs of times) {
      const isThere = past.answers(member, atMs);
      const measured = isThere ? measuredAt(usual, atMs, random) : [];
      const pools = isThere ? poolsAt(now, past, member, atMs) : [];
      for (const [metric, value] of [['answered', isThere ? 1 : 0] as const, ...measured, ...pools]) {
        const kept = toKept(metric, value);
        samples.push({ member, metric, atMs, count: 1, min: kept, sum: kept, max: kept });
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

type Usual = { load: number; memoryBytes: number; freeBytes: number; processes: number; instances: number };

function usualOf({ snapshot, detail }: Known, name: string): Usual {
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
function measuredAt(usual: Usual, atMs: number, random: Random): Value[] {
  const daylight = 1 + 0.5 * Math.sin((2 * Math.PI * (atMs % DAY_MS)) / DAY_MS - Math.PI / 2);
  const about = (value: number, spread: number): number => value * (1 + spread * (random() - 0.5));
  const load = usual.load * daylight;
  const moved = about(usual.memoryBytes, 0.06) - usual.memoryBytes;
  return [
    ['latency', about(3, 0.8)],
    ['load1', about(load, 0.9)],
    ['load5', about(load, 0.4)],
    ['load15', about(load, 0.2)],
    ['memoryUsed', usual.memoryBytes + moved],
    ['memoryFree', Math.max(0, usual.freeBytes - moved)],
    ['processes', about(usual.processes, 0.1)],
    ['instances', usual.instances],
  ];
}

const poolsAt = ({ detail }: Known, past: PastMoments, member: string, atMs: number): Value[] =>
  (detail(member)?.pools.value ?? []).flatMap(({ name, space }) => {
    if (space === null) return [];
    const share = past.fill(member, name, atMs);
    return [[poolMetric(name), share === null ? space.used : share * space.total] as const];
  });
