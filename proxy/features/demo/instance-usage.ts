/** Generates the usage history of the demo's instances, so that it continues in the live values. */

import { type InstanceUsageState, WITH_PROCESSES } from '#core/cluster/state/instance-usage.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { UsageSample } from '#core/history/store.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import { ok } from '#core/util/result.ts';
import type { Instance } from '#core/wire/instance.ts';
import { type LeadUpRise, memoryLimitOf, risesOf } from './lead-ups.ts';
import type { PastUsage } from './past-usage.ts';
import { isAbout, isIn, progressIn } from './story.ts';
import type { DemoClusterState, DemoTimeline } from './timeline.ts';

/** The usual peak of a step, relative to its mean. */
const USUAL_PEAK = 1.02;

const NOT_RUNNING = { cpuCores: null, memoryBytes: null, memoryTotalBytes: null };

const floorTo = (atMs: number, stepMs: number): number => atMs - (atMs % stepMs);

/** Yields one batch per period, newest first, at the steps that the store keeps for data of that age. */
export function* usageBatches(
  now: DemoClusterState,
  past: DemoTimeline,
  endMs: number,
): Generator<UsageSample[], undefined> {
  const rises = risesOf(now, past.usage, endMs);
  const samplesOf = (instance: Instance, atMs: number, stepMs: number): UsageSample[] => {
    const { project, name, location: member, status } = instance;
    if (status === 'Running') return [{ ...sampleOf(instance, atMs, stepMs, past.usage, rises), stepMs }];
    const sizes = status === 'Stopped' ? past.usage.figures.stopped(instance, atMs) : {};
    return Object.keys(sizes).length === 0
      ? []
      : [{ project, name, member, atMs, stepMs, ...NOT_RUNNING, ...sizes }];
  };
  const batch = (fromMs: number, toMs: number, stepMs: number): UsageSample[] =>
    Array.from({ length: Math.ceil((toMs - fromMs) / stepMs) }, (_, index) => fromMs + index * stepMs)
      .filter((atMs) => atMs >= past.firstMs && (atMs < past.stopped.fromMs || atMs >= past.stopped.toMs))
      .flatMap((atMs) =>
        now.instances.flatMap((instance) => samplesOf(past.instanceAt(instance, atMs), atMs, stepMs)),
      );
  const minutesFromMs = floorTo(endMs - HOUR_MS, HOUR_MS);
  const hoursToMs = floorTo(endMs - DAY_MS, HOUR_MS);
  yield batch(minutesFromMs, endMs, MINUTE_MS);
  yield batch(hoursToMs, minutesFromMs, 5 * MINUTE_MS);
  for (let dayMs = floorTo(hoursToMs, DAY_MS); dayMs > past.firstMs - DAY_MS; dayMs -= DAY_MS)
    yield batch(dayMs, Math.min(dayMs + DAY_MS, hoursToMs), HOUR_MS);
}

/** A rate needs two readings, so the live ones continue from two earlier ones. */
export function seedReadings(
  usage: InstanceUsageState,
  instances: readonly Instance[],
  past: PastUsage,
  nowMs: number,
): void {
  const running = instances.filter(({ status }) => WITH_PROCESSES.has(status));
  for (const [member, own] of Map.groupBy(running, ({ location }) => location))
    for (const atMs of [nowMs - MINUTE_MS, nowMs - MINUTE_MS / 4])
      usage.update(member, ok(own.map((instance) => countersAt(instance, past, atMs))), MINUTE_MS, atMs);
}

function countersAt(instance: Instance, past: PastUsage, atMs: number): InstanceCounters {
  const startedAtMs = instance.lastUsedAtMs ?? 0;
  const { cpuCores } = past.instance(instance, startedAtMs, atMs);
  const { memoryBytes } = past.instance(instance, atMs, atMs);
  return {
    project: instance.project,
    name: instance.name,
    cpuSeconds: (cpuCores * (atMs - startedAtMs)) / 1000,
    memoryTotalBytes: memoryLimitOf(instance),
    memoryAvailableBytes: memoryLimitOf(instance) - memoryBytes,
    oomKills: 0,
    startedAtMs,
    ...past.figures.counters(instance, atMs),
  };
}

function sampleOf(
  instance: Instance,
  atMs: number,
  stepMs: number,
  past: PastUsage,
  rises: readonly LeadUpRise[],
): UsageSample {
  const { project, name, location } = instance;
  const { cpuCores, memoryBytes: usual } = past.instance(instance, atMs, atMs + stepMs);
  const rise = rises.find((each) => isAbout(each.instance, instance));
  const period = rise?.period;
  // Rising usage is highest in the last minute of the step, or in the last one before the incident.
  const lastMs = Math.min(atMs + stepMs, period && isIn(period, atMs) ? period.toMs : Infinity) - 1;
  const peakAtMs = floorTo(lastMs, MINUTE_MS);
  const [atStart = 0, atPeak = 0] = period ? [atMs, peakAtMs].map((ms) => progressIn(period, ms)) : [];
  const progress = (atStart + atPeak) / 2;
  const { cores = 0, bytes = 0 } = rise ?? {};
  const memoryPeak = { bytes: Math.max(usual * USUAL_PEAK, usual + atPeak * bytes), atMs: peakAtMs };
  return {
    project,
    name,
    member: location,
    atMs,
    cpuCores: cpuCores + progress * cores,
    memoryBytes: usual + progress * bytes,
    memoryTotalBytes: memoryLimitOf(instance),
    ...past.figures.running(instance, atMs, atMs + stepMs),
    ...(stepMs > MINUTE_MS && { memoryPeak }),
  };
}
