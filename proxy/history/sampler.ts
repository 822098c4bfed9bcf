/** Aggregates member metrics into 10 s steps for storage. */
import type { MemberDetail } from '../wire/detail.ts';
import { totalInstances } from '../domain/instance.ts';
import { type Metric, poolMetric, toKept } from '../domain/metrics.ts';
import type { Member } from '../wire/snapshot.ts';
import type { Sample } from './store.ts';

const SAMPLE_STEP_MS = 10_000;
/** Sampling interval for instance counts, which have no observation time of their own. */
const COUNT_EVERY_MS = 60_000;

export type Sampler = {
  /**
   * Adds the member's measurements that are newer than those already added. `detail` is called only when
   * needed.
   */
  take(member: Member, nowMs: number, detail: () => MemberDetail | undefined): void;
  /** Removes and returns the completed steps. */
  ended(nowMs: number): Sample[];
  /** Removes and returns all steps, including incomplete ones. Used at shutdown. */
  rest(): Sample[];
};

type Taken = { probe: number; state: number; resources: number; pools: number; counts: number };

type Sampled = { member: string; taken: Taken; open: Map<Metric, Sample> };

const ONCE: Taken = { probe: 0, state: 0, resources: 0, pools: 0, counts: 0 };

export function createSampler(): Sampler {
  const members = new Map<string, Sampled>();
  let done: Sample[] = [];

  const put = (
    { member, open }: Sampled,
    metric: Metric,
    atMs: number,
    value: number | null | undefined,
  ): void => {
    if (value === null || value === undefined || !Number.isFinite(value)) return;
    const kept = toKept(metric, value);
    const stepMs = atMs - (atMs % SAMPLE_STEP_MS);
    const step = open.get(metric);
    if (step?.atMs === stepMs) {
      step.count += 1;
      step.sum += kept;
      step.min = Math.min(step.min, kept);
      step.max = Math.max(step.max, kept);
      return;
    }
    if (step !== undefined) done.push(step);
    open.set(metric, { member, metric, atMs: stepMs, count: 1, min: kept, sum: kept, max: kept });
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
    take({ server_name: name, probe, vitals }, nowMs, detail) {
      const own = members.get(name) ?? { member: name, taken: { ...ONCE }, open: new Map() };
      members.set(name, own);
      const was = own.taken;
      const isNew = (what: keyof Taken, atMs: number | null): atMs is number => {
        if (atMs === null || atMs <= was[what]) return false;
        was[what] = atMs;
        return true;
      };
      if (isNew('probe', probe.observedAtMs)) {
        put(own, 'answered', probe.observedAtMs, probe.state === 'answering' ? 1 : 0);
        put(own, 'latency', probe.observedAtMs, probe.latencyMs);
      }
      if (isNew('state', vitals.stateAtMs)) {
        const [one, five, fifteen] = vitals.load ?? [];
        put(own, 'load1', vitals.stateAtMs, one);
        put(own, 'load5', vitals.stateAtMs, five);
        put(own, 'load15', vitals.stateAtMs, fifteen);
        put(own, 'memoryFree', vitals.stateAtMs, vitals.memory?.freeBytes);
        put(own, 'processes', vitals.stateAtMs, detail()?.state.value?.sysinfo.processes);
      }
      if (isNew('resources', vitals.resourcesAtMs)) {
        put(own, 'memoryUsed', vitals.resourcesAtMs, vitals.memory?.usedBytes);
      }
      if (isNew('pools', vitals.poolsAtMs)) {
        for (const { name: pool, space } of detail()?.pools.value ?? [])
          put(own, poolMetric(pool), vitals.poolsAtMs, space?.used);
      }
      if (vitals.instances !== null && nowMs - was.counts >= COUNT_EVERY_MS) {
        was.counts = nowMs;
        put(own, 'instances', nowMs, totalInstances(vitals.instances));
      }
    },
    ended,
    rest: () => ended(Number.POSITIVE_INFINITY),
  };
}
