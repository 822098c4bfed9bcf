/** Measures the cost of monitoring 10,000 instances on 50 members. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import Database from 'better-sqlite3';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../proxy/core/domain/time.ts';
import { DEFAULT_RETENTION } from '../proxy/core/history/upkeep/retention.ts';
import { openSqlite } from '../proxy/core/history/sqlite.ts';
import type { StoreResult } from '../proxy/core/history/store.ts';
import { seededRandom } from '../proxy/sim/random.ts';
import { InstancesResponse } from '../proxy/core/wire/detail.ts';
import { InstanceUsageResponse } from '../proxy/core/wire/instance-usage.ts';
import { type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { type Upstream, startSimulated } from './actors/upstream.ts';
import { atMost } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import type { Scope } from './harness/scope.ts';

const MEMBERS = 50;
const INSTANCES = 10_000;
const STOPS = 5;
const STOP_TIMEOUT_MS = 20_000;
/** The hours of usage that are written to extrapolate a day. */
const HISTORY_HOURS = 2;

const getJson = async ({ url, key }: RollcallActor, path: string): Promise<unknown> =>
  (await fetch(`${url}/api/clusters/${key}/${path}`)).json();

/** Returns the peak resident memory of each proxy in MiB. */
async function peakMemory(proxies: readonly RollcallActor[], forMs: number): Promise<number[]> {
  let peaks = proxies.map(() => 0);
  for (const endMs = Date.now() + forMs; Date.now() < endMs; await sleep(1000))
    peaks = proxies.map(({ residentBytes }, index) => Math.max(peaks[index] ?? 0, residentBytes() / 2 ** 20));
  return peaks;
}

/** Stops instances from inside, and returns the time until the stream reports each problem. */
async function stopDelays(rollcall: RollcallActor, { controlUrl }: Upstream): Promise<number[]> {
  const { value } = InstancesResponse.parse(await getJson(rollcall, 'instances'));
  // The stop of a virtual machine is reported later, because it may be a reboot.
  const running =
    value?.filter(
      ({ type, status, ephemeral }) => type === 'container' && status === 'Running' && !ephemeral,
    ) ?? [];
  const controller = new AbortController();
  const { body } = await fetch(`${rollcall.url}/api/stream?cluster=${rollcall.key}`, controller);
  let received = '';
  const collect = new WritableStream<string>({ write: (text) => void (received += text) });
  // The stream ends with an error when it is aborted.
  body
    ?.pipeThrough(new TextDecoderStream())
    .pipeTo(collect)
    .catch(() => {});
  const delays: number[] = [];
  for (const { project, name } of running.slice(0, STOPS)) {
    await sleep(2000);
    received = '';
    const startMs = performance.now();
    const response = await fetch(`${controlUrl}/exitInstance`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ project, name }),
    });
    if (!response.ok) throw new Error(`could not stop ${name}: ${await response.text()}`);
    const problem = new RegExp(
      `"instanceProblems":[^\\n]*?\\{(?=[^{}]*"name":"${name}")[^{}]*"kind":"stopped"`,
    );
    while (!problem.test(received)) {
      if (performance.now() - startMs > STOP_TIMEOUT_MS)
        throw new Error(`the stop of ${name} was not reported`);
      await sleep(10);
    }
    delays.push(performance.now() - startMs);
  }
  controller.abort();
  return delays;
}

async function unwrap<T>(stored: StoreResult<T>): Promise<T> {
  const result = await stored;
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

/** Excludes free pages, which later writes reuse. */
function usedBytes(file: string): number {
  const database = new Database(file, { readonly: true });
  const pragma = (name: string): number => Number(database.pragma(name, { simple: true }));
  const bytes = (pragma('page_count') - pragma('freelist_count')) * pragma('page_size');
  database.close();
  return bytes;
}

/**
 * Writes usage in which every instance runs and changes every minute, which compresses far worse than the
 * simulator's. Returns the file growth in bytes per hour at 1 min and at 5 min resolution.
 */
async function historyPerHour(scope: Scope): Promise<{ fine: number; coarse: number; writeMs: number }> {
  const file = join(await scope.directory(), 'rollcall.db');
  const store = scope.own(await unwrap(openSqlite(file)));
  const random = seededRandom(1);
  const instances = Array.from({ length: INSTANCES }, (_, index) => ({
    project: `project-${index % 20}`,
    name: `app-${Math.floor(random() * 2 ** 32).toString(16)}`,
    member: `node-${index % MEMBERS}`,
    memoryTotalBytes: 2 ** (30 + (index % 4)),
  }));
  const startMs = Math.floor(Date.now() / DAY_MS) * DAY_MS;
  const empty = usedBytes(file);
  const beforeMs = performance.now();
  for (let minute = 0; minute < HISTORY_HOURS * 60; minute += 1) {
    const atMs = startMs + minute * MINUTE_MS;
    const usage = instances.map((instance) => ({
      ...instance,
      atMs,
      cpuCores: 2 * random(),
      memoryBytes: instance.memoryTotalBytes * (0.4 + 0.1 * random()),
    }));
    const lists = { facts: [], changes: [], occurrences: [], samples: [] };
    await unwrap(store.write({ cluster: 'bench', run: 'bench', seq: minute + 1, atMs, ...lists, usage }));
  }
  const writeMs = (performance.now() - beforeMs) / (HISTORY_HOURS * 60);
  const fine = usedBytes(file) - empty;
  while (await unwrap(store.upkeep(DEFAULT_RETENTION, startMs + (HISTORY_HOURS + 3) * HOUR_MS)));
  const coarse = usedBytes(file) - empty;
  return { fine: fine / HISTORY_HOURS, coarse: coarse / HISTORY_HOURS, writeMs };
}

await runBenchmark({
  name: 'instances',
  summary: 'Memory, history size and detection time for 10,000 instances on 50 members.',
  option: ['minutes', 3],
  async measure(minutes, scope, progress): Promise<BenchmarkResults> {
    const without = await startRollcall(scope, await startSimulated(scope, MEMBERS));
    const upstream = await startSimulated(scope, MEMBERS, INSTANCES);
    const rollcall = await startRollcall(scope, upstream);
    progress(`measuring memory for ${minutes} minutes`);
    const [baseline = 0, full = 0] = await peakMemory([without, rollcall], minutes * MINUTE_MS);
    const readings =
      InstanceUsageResponse.parse(await getJson(rollcall, 'instance-usage')).value?.length ?? 0;
    if (readings < INSTANCES / 2) throw new Error(`Rollcall has the usage of only ${readings} instances`);
    progress(`${figure(baseline)} MiB without instances, ${figure(full)} MiB with them; stopping instances`);
    const delays = await stopDelays(rollcall, upstream);
    progress(`reported after ${delays.map(figure).join(', ')} ms; writing history`);
    const { fine, coarse, writeMs } = await historyPerHour(scope);
    return {
      budgets: [
        atMost('extra memory for 10,000 instances', full - baseline, 115, 'MiB'),
        atMost('usage history of the first day', (3 * fine + 21 * coarse) / 1e6, 30, 'MB'),
        atMost('usage history of each further day', (24 * coarse) / 1e6, 19, 'MB'),
        atMost('slowest report of an unexpected stop', Math.max(...delays) / 1000, 3, 's'),
      ],
      tables: [
        {
          title: 'Details',
          columns: ['', 'value'],
          rows: [
            ['memory without instances, MiB', figure(baseline)],
            ['memory with instances, MiB', figure(full)],
            ['instances with usage', String(readings)],
            ['stop to stream, ms', delays.map(figure).join(', ')],
            ['time to store one minute of usage, ms', figure(writeMs)],
          ],
        },
      ],
      series: [],
      notes: [
        `Memory is the peak resident size of two proxies that run concurrently, one without access to instances. ` +
          `History is extrapolated from ${HISTORY_HOURS} hours of random usage in SQLite.`,
      ],
    };
  },
});
