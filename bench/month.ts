/** Checks for memory leaks by replaying a simulated month with fake timers. No requests are sent. */

import { mock } from 'node:test';
import { getHeapCodeStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { pino } from 'pino';
import { DAY_MS, createScenario } from '../e2e/fixtures/month/scenario.ts';
import { recordCluster } from '../proxy/core/cluster/recording.ts';
import { createMemberDetails } from '../proxy/core/cluster/state/member-details.ts';
import { DEFAULT_ALERTS } from '../proxy/core/config/options/alerts.ts';
import { USER } from '../proxy/core/domain/access/audience.ts';
import { NOW_MS } from '../proxy/core/domain/testing/snapshots.ts';
import { readSavedState } from '../proxy/core/history/resume/saved-state.ts';
import { DEFAULT_RETENTION } from '../proxy/core/history/upkeep/retention.ts';
import { startUpkeep } from '../proxy/core/history/upkeep/upkeep.ts';
import { openInThread } from '../proxy/core/history/worker.ts';
import { createHub } from '../proxy/core/routes/stream/hub.ts';
import { ok } from '../proxy/core/util/result.ts';
import { startAlerting } from '../proxy/features/alerts/alerting.ts';
import { createTestClusters } from '../proxy/testing/clusters.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import type { Scope } from './harness/scope.ts';

const KEY = 'month';
const MEMBERS = 10;
const SECOND_MS = 1000;
/** Ten times the usual interval. Memory growth depends on the number of events, which stays the same. */
const BEAT_MS = 20 * SECOND_MS;
/** Memory grows until then, while the 24-hour charts fill. */
const FULL_AFTER_DAYS = 2;
/** Allowed growth, which covers measurement noise. */
const MAX_GROWTH_MIB = 1;

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

/**
 * Returns the main thread's heap and buffer size after garbage collection, in MiB. The history worker has a
 * separate heap. Compiled code is left out, because V8 keeps compiling rarely used functions for weeks.
 */
function retainedMiB(): number {
  // The second pass collects objects that were waiting for a finalizer.
  for (let time = 0; time < 2; time += 1) collectGarbage();
  const { heapUsed, external } = process.memoryUsage();
  const code = getHeapCodeStatistics();
  return (heapUsed + external - code.code_and_metadata_size - code.bytecode_and_metadata_size) / 2 ** 20;
}

/** Returns the retained memory at the end of each day. */
async function simulateDays(
  days: number,
  scope: Scope,
  onDay: (day: number, retainedMiB: number) => void,
): Promise<number[]> {
  // Disk writes would dominate the run time.
  const workerStore = scope.own(openInThread(':memory:'));
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'], now: NOW_MS });
  scope.own({ close: async () => mock.timers.reset() });
  const now = Date.now;

  /** The worker runs in real time, so the fake clock pauses until its calls finish. */
  const pending = new Set<Promise<unknown>>();
  const tracked =
    <Args extends unknown[], Result>(call: (...args: Args) => Promise<Result>) =>
    (...args: Args): Promise<Result> => {
      const result = call(...args);
      pending.add(result);
      void result.finally(() => pending.delete(result));
      return result;
    };
  const store = { ...workerStore, write: tracked(workerStore.write), upkeep: tracked(workerStore.upkeep) };

  const log = pino({ level: 'silent' });
  const story = createScenario({ key: KEY, members: MEMBERS, seed: 1 });
  const first = story.at(now(), NOW_MS).snapshot;
  const clusters = createTestClusters([first]);
  const members = createMemberDetails();
  const watched = { key: KEY, name: KEY, demo: false, rollCallIntervalMs: BEAT_MS, probeIntervalMs: BEAT_MS };
  const recording = recordCluster({
    store,
    watched,
    members,
    operations: () => clusters.view(KEY)?.snapshot.operations ?? [],
    numberFrom: () => {},
    onReadable: () => {},
    log,
    now,
  });
  recording.start('run', await readSavedState(workerStore, KEY));
  const stopUpkeep = startUpkeep(store, DEFAULT_RETENTION, { now, monotonicMs: now }, ({ message }) => {
    throw new Error(`upkeep failed: ${message}`);
  });
  const alerts = await startAlerting({
    settings: DEFAULT_ALERTS,
    clusters,
    store,
    publicUrl: null,
    timeZone: 'UTC',
    send: async () => ok(undefined),
    resend: async () => ok(undefined),
    log,
    now,
  });
  await alerts.setActive(true);
  const hub = createHub({
    audience: USER,
    clusters,
    run: 'run',
    version: '1',
    build: null,
    beatMs: BEAT_MS,
    now,
  });
  const reader = { write: () => true, on: () => reader, end: () => reader, destroy: () => reader };
  hub.join(reader, { keys: [KEY], visibleClusters: 'all', lastEventId: undefined });

  const samples: number[] = [];
  for (let day = 1; day <= days; day += 1) {
    while (now() < NOW_MS + day * DAY_MS) {
      for (let passedMs = 0; passedMs < BEAT_MS; passedMs += SECOND_MS) {
        mock.timers.tick(SECOND_MS);
        if (pending.size > 0) await Promise.all(pending);
      }
      const { snapshot, events } = story.at(now(), NOW_MS);
      const { view, delta } = clusters.publish(snapshot, events);
      recording.add(view, delta);
      members.record(snapshot);
    }
    const endOfDayMiB = retainedMiB();
    samples.push(endOfDayMiB);
    onDay(day, endOfDayMiB);
  }
  hub.close();
  await alerts.stop();
  stopUpkeep();
  await recording.stop();
  return samples;
}

await runBenchmark({
  name: 'month',
  summary: `Retained memory at the end of each day of a simulated month, for ${MEMBERS} members with history, alerts and one stream client.`,
  option: ['days', 30],
  async measure(days, scope, progress): Promise<BenchmarkResults> {
    const samples = await simulateDays(days, scope, (day, endOfDayMiB) =>
      progress(`day ${day} of ${days}: ${figure(endOfDayMiB)} MiB`),
    );
    const full = samples[Math.min(FULL_AFTER_DAYS, days) - 1] ?? Number.NaN;
    const growth = (samples.at(-1) ?? Number.NaN) - full;
    return {
      budgets: [
        {
          metric: `memory growth from day ${FULL_AFTER_DAYS} to day ${days}`,
          budget: `at most ${MAX_GROWTH_MIB} MiB`,
          measured: growth <= 0 ? 'none' : `${figure(growth)} MiB`,
          met: growth <= MAX_GROWTH_MIB,
        },
      ],
      notes: [
        `MiB at the end of each day: ${samples.map(figure).join(', ')}.`,
        'Members fail, are evacuated and replaced, and hundreds of operations end each day.',
      ],
    };
  },
});
