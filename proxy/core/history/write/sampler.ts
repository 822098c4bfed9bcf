/** Aggregates member metrics into 10 s steps for storage. */

import { totalInstances } from '#core/domain/instances/instance.ts';
import { type Metric, poolMetric, toStoredValue } from '#core/domain/resources/metrics.ts';
import type { MemberDetail } from '#core/wire/detail.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Sample } from '../store.ts';

const SAMPLE_STEP_MS = 10_000;
/** Sampling interval for instance counts, which have no observation time of their own. */
const COUNT_INTERVAL_MS = 60_000;

export type Sampler = {
  /**
   * Adds the member's measurements that are newer than those already added. `detail` is called only when
   * needed.
   */
  add(member: Member, nowMs: number, detail: () => MemberDetail | undefined): void;
  /** Removes and returns the completed steps. */
  ended(nowMs: number): Sample[];
  /** Removes and returns all steps, including incomplete ones. Used at shutdown. */
  drainAll(): Sample[];
};

type LastSampled = { probe: number; state: number; resources: number; pools: number; counts: number };

type MemberSamples = { member: string; lastSampled: LastSampled; open: Map<Metric, Sample> };

const NEVER_SAMPLED: LastSampled = { probe: 0, state: 0, resources: 0, pools: 0, counts: 0 };

export function createSampler(): Sampler {
  const members = new Map<string, MemberSamples>();
  let done: Sample[] = [];

  const put = (
    { member, open }: MemberSamples,
    metric: Metric,
    atMs: number,
    value: number | null | undefined,
  ): void => {
    if (value === null || value === undefined || !Number.isFinite(value)) return;
    const stored = toStoredValue(metric, value);
    const stepMs = atMs - (atMs % SAMPLE_STEP_MS);
    const step = open.get(metric);
    if (step?.atMs === stepMs) {
      step.count += 1;
      step.sum += stored;
      step.min = Math.min(step.min, stored);
      step.max = Math.max(step.max, stored);
      return;
    }
    if (step !== undefined) done.push(step);
    open.set(metric, { member, metric, atMs: stepMs, count: 1, min: stored, sum: stored, max: stored });
  };

  const ended = (nowMs: number): Sample[] => {
    for (const { open } of members.values())
      for (const [metric, step] of open) {
        if (step.atMs + SAMPLE_STEP_MS > nowMs) continue;
        done.push(step);
        open.delete(metric);
      }
    const ready = done;
    done = [];
    return ready;
  };

  return {
    add({ server_name: name, probe, vitals }, nowMs, detail) {
      const state = members.get(name) ?? { member: name, lastSampled: { ...NEVER_SAMPLED }, open: new Map() };
      members.set(name, state);
      const { lastSampled } = state;
      const isNew = (group: keyof LastSampled, atMs: number | null): atMs is number => {
        if (atMs === null || atMs <= lastSampled[group]) return false;
        lastSampled[group] = atMs;
        return true;
      };
      if (isNew('probe', probe.observedAtMs)) {
        put(state, 'answered', probe.observedAtMs, probe.state === 'answering' ? 1 : 0);
        put(state, 'latency', probe.observedAtMs, probe.latencyMs);
      }
      if (isNew('state', vitals.stateAtMs)) {
        const [one, five, fifteen] = vitals.load ?? [];
        put(state, 'load1', vitals.stateAtMs, one);
        put(state, 'load5', vitals.stateAtMs, five);
        put(state, 'load15', vitals.stateAtMs, fifteen);
        put(state, 'memoryFree', vitals.stateAtMs, vitals.memory?.freeBytes);
        put(state, 'processes', vitals.stateAtMs, detail()?.state.value?.sysinfo.processes);
      }
      if (isNew('resources', vitals.resourcesAtMs)) {
        put(state, 'memoryUsed', vitals.resourcesAtMs, vitals.memory?.usedBytes);
      }
      if (isNew('pools', vitals.poolsAtMs)) {
        for (const { name: pool, space, lastReadAtMs } of detail()?.pools.value ?? [])
          if (lastReadAtMs === undefined) put(state, poolMetric(pool), vitals.poolsAtMs, space?.used);
      }
      if (vitals.instances !== null && nowMs - lastSampled.counts >= COUNT_INTERVAL_MS) {
        lastSampled.counts = nowMs;
        put(state, 'instances', nowMs, totalInstances(vitals.instances));
      }
    },
    ended,
    drainAll: () => ended(Number.POSITIVE_INFINITY),
  };
}
