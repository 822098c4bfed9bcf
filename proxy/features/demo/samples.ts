import { totalInstances } from '#core/domain/instances/instance.ts';
import { type Metric, poolMetric, toStoredValue } from '#core/domain/resources/metrics.ts';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import { MINUTE, QUARTER, RAW, floorTo } from '#core/history/sql/samples/tiers.ts';
import type { Sample } from '#core/history/store.ts';
import type { HostUsage } from '#sim/member.ts';
import { seededRandom } from '#sim/random.ts';
import { type LeadUpRise, risesOf } from './lead-ups.ts';
import { OVERLOAD, isIn, leadUpOf, progressIn } from './story.ts';
import type { DemoClusterState, DemoTimeline } from './timeline.ts';

const USUAL_LATENCY_MS = 3;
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
  const rises = risesOf(now, past.usage, endMs);
  const hosts = now.snapshot.members.map(({ server_name: member }) => ({
    member,
    baseline: baselineOf(now, member),
    rises: rises.filter(({ instance }) => instance.location === member),
  }));
  const samples: Sample[] = [];
  for (const atMs of times) {
    const toMs = atMs + stepAt(atMs, endMs);
    const running = now.instances
      .map((instance) => past.instanceAt(instance, atMs))
      .filter(({ status }) => status === 'Running');
    for (const host of hosts) {
      const { member } = host;
      const add = ([metric, value]: Value): void => {
        const stored = toStoredValue(metric, value);
        samples.push({ member, metric, atMs, count: 1, min: stored, sum: stored, max: stored });
      };
      const isReachable = past.answers(member, atMs);
      add(['answered', isReachable ? 1 : 0]);
      if (!isReachable) continue;
      const overload = member === OVERLOAD.member ? progressIn(leadUp, atMs) : 0;
      // The daemon slows down only when the memory is almost used up.
      add(['latency', USUAL_LATENCY_MS * (0.6 + 0.8 * random()) + overload ** 40 * PEAK_LATENCY_MS]);
      const own = running.filter(({ location }) => location === member);
      hostValues(host.baseline, past.usage.host(own, atMs, toMs), host.rises, atMs).forEach(add);
      poolsAt(now, past, member, atMs).forEach(add);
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

/** `freeShare` is the share of the unused memory that the page cache leaves free. */
type Baseline = { totalBytes: number; freeShare: number; instances: number };

function baselineOf({ snapshot }: DemoClusterState, name: string): Baseline {
  const vitals = snapshot.members.find(({ server_name }) => server_name === name)?.vitals;
  const totalBytes = vitals?.memory?.totalBytes ?? 0;
  return {
    totalBytes,
    freeShare: (vitals?.memory?.freeBytes ?? 0) / Math.max(1, totalBytes - (vitals?.memory?.usedBytes ?? 0)),
    instances: vitals?.instances ? totalInstances(vitals.instances) : 0,
  };
}

type Value = readonly [Metric, number];

function hostValues(
  baseline: Baseline,
  usage: HostUsage,
  rises: readonly LeadUpRise[],
  atMs: number,
): Value[] {
  const rise = rises.find(({ period }) => isIn(period, atMs));
  const progress = rise ? progressIn(rise.period, atMs) : 0;
  const addedLoad = progress * (rise?.cores ?? 0);
  const usedBytes = usage.memoryInUse + usage.memoryShared + progress * (rise?.bytes ?? 0);
  return [
    ['load1', usage.load[0] + addedLoad],
    ['load5', usage.load[1] + addedLoad],
    ['load15', usage.load[2] + progress * addedLoad],
    ['memoryUsed', usedBytes],
    ['memoryFree', baseline.freeShare * Math.max(0, baseline.totalBytes - usedBytes)],
    ['processes', usage.processes],
    ['instances', baseline.instances],
  ];
}

const poolsAt = ({ detail }: DemoClusterState, past: DemoTimeline, member: string, atMs: number): Value[] =>
  (detail(member)?.pools.value ?? []).map(({ name }) => [
    poolMetric(name),
    past.usage.poolBytes(member, name, atMs),
  ]);
