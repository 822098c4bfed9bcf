/** Caches the analysis of one cluster until its inputs change. Nothing is computed without a request. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '#core/cluster/cluster.ts';
import { reportsStoredCephBytes } from '#core/domain/server-behavior.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { type Result, ok } from '#core/util/result.ts';
import { type Analysis, type CoveredAnalysis, analyze } from './analysis.ts';
import { coverageOf } from './coverage.ts';
import { healingOf, inputOf, membersOf } from './input.ts';
import { type Observation, observeLive, observePast, readHasHealed } from './observation.ts';
import { GROWTH_STEP_MS, type GrowthRates, readGrowthRates } from './pool-growth.ts';

/** Memory and pool usage differ in almost every reading, so they replace a result only after this time. */
const USAGE_MAX_AGE_MS = 30_000;
/** Live data must stay available while the history store is slow. */
const GROWTH_TIMEOUT_MS = 1000;
const GROWTH_RETRY_MS = 30_000;
/** A page requests the same time repeatedly. The lifetime is short because recent history is still written. */
const PAST_MAX_AGE_MS = 10_000;

export type AnalysisCache = {
  live(): Promise<CoveredAnalysis>;
  /** Like `live`, but never waits for the history. Pool growth is missing until it has been read. */
  liveWithoutWaiting(): CoveredAnalysis & { hasGrowth: boolean };
  past(atMs: number): Promise<Result<CoveredAnalysis, StoreFailure>>;
};

/** Returns values that are identical for as long as only usage changes. */
function cacheKeyOf(observation: Observation, cluster: Cluster): unknown[] {
  const { snapshot, instances, settings, growth, atMs } = observation;
  const { product, serverVersion, clustered, hasHealing } = snapshot.cluster;
  const structure = [
    [product, serverVersion, clustered, hasHealing, observation.configuredHealing],
    membersOf(observation).map((member) => ({ ...member, memory: member.memory?.totalBytes })),
    observation.pools,
    cluster.members.usage.freshMembers(atMs),
    healingOf(observation),
  ];
  return [instances, settings, growth, JSON.stringify(structure)];
}

export function createAnalysisCache(cluster: Cluster, now: () => number): AnalysisCache {
  let current: { key: unknown[]; atMs: number; analysis: Analysis } | null = null;
  let growth: GrowthRates | null = null;
  let hasHealed = false;
  let growthRead: { key: string; atMs: number; waited: Promise<unknown>; isDone: boolean } | null = null;
  let past: { atMs: number; result: ReturnType<AnalysisCache['past']> } | null = null;
  // The clock may have been set back.
  const isWithin = (atMs: number, ageMs: number): boolean => Math.abs(now() - atMs) < ageMs;

  const refreshGrowth = (): Promise<unknown> => {
    const [{ snapshot }, atMs] = [cluster.view(), now()];
    const key = JSON.stringify([
      Math.floor(atMs / GROWTH_STEP_MS),
      snapshot.pools.map(({ name, driver }) => [name, driver]),
      reportsStoredCephBytes(snapshot.cluster),
    ]);
    if (growthRead !== null) {
      const isValid =
        growthRead.key === key && (growth !== null || isWithin(growthRead.atMs, GROWTH_RETRY_MS));
      if (isValid || !growthRead.isDone) return growthRead.waited;
    }
    const reading = readGrowthRates(cluster.history, snapshot, atMs).then(async (rates) => {
      growth = rates.ok ? rates.value : null;
      hasHealed = await readHasHealed(cluster, atMs);
      read.isDone = true;
      return undefined;
    });
    const waited = Promise.race([reading, sleep(GROWTH_TIMEOUT_MS, undefined, { ref: false })]);
    const read = { key, atMs, waited, isDone: false };
    growthRead = read;
    return waited;
  };

  const analyzeLive = (): CoveredAnalysis => {
    const observation = observeLive(cluster, { growth, hasHealed }, now());
    const key = cacheKeyOf(observation, cluster);
    if (
      current === null ||
      !isWithin(current.atMs, USAGE_MAX_AGE_MS) ||
      current.key.some((value, index) => value !== key[index])
    )
      current = { key, atMs: observation.atMs, analysis: analyze(inputOf(observation)) };
    return { analysis: current.analysis, coverage: coverageOf(observation) };
  };

  const analyzePast: AnalysisCache['past'] = async (atMs) => {
    const observed = await observePast(cluster, atMs);
    if (observed.ok)
      return ok({ analysis: analyze(inputOf(observed.value)), coverage: coverageOf(observed.value) });
    if (past?.atMs === atMs) past = null;
    return observed;
  };
  let pastTimer: NodeJS.Timeout | undefined;

  return {
    async live() {
      await refreshGrowth();
      return analyzeLive();
    },
    liveWithoutWaiting() {
      void refreshGrowth();
      return { ...analyzeLive(), hasGrowth: growth !== null && growth.size > 0 };
    },
    past(atMs) {
      if (past?.atMs === atMs) return past.result;
      past = { atMs, result: analyzePast(atMs) };
      clearTimeout(pastTimer);
      pastTimer = setTimeout(() => (past = null), PAST_MAX_AGE_MS).unref();
      return past.result;
    },
  };
}

const caches = new WeakMap<Cluster, AnalysisCache>();

export function analysisCacheOf(cluster: Cluster, now: () => number): AnalysisCache {
  return caches.getOrInsertComputed(cluster, () => createAnalysisCache(cluster, now));
}
