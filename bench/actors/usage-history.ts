/** Builds a month of usage and CI jobs for a site's main cluster. The usage repeats the rows of one hour. */

import { DatabaseSync } from 'node:sqlite';
import { type Metric, toStoredValue } from '#core/domain/resources/metrics.ts';
import { instance as instanceOf } from '#core/domain/testing/snapshots.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { instanceKind, instanceName } from '#core/history/facts.ts';
import { historyFile } from '#core/history/location/location.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Tier } from '#core/history/sql/samples/tiers.ts';
import { USAGE_TIERS } from '#core/history/sql/samples/usage-format.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Batch, Fact, NewOccurrence, UsageSample } from '#core/history/store.ts';
import type { CountsFact } from '#core/history/stored/member.ts';
import { batch, fact, sample, usageSample } from '#core/history/testing/batches.ts';
import { memberFacts } from '#core/history/testing/member-facts.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { createPastFigures } from '#features/demo/usage-figures.ts';
import { seededUsage } from '#sim/instances/usage.ts';
import type { Sim } from '#sim/sim.ts';
import { CLUSTER_KEY as cluster } from './rollcall.ts';
import { CI_PROJECT, serverName } from './simulated-site.ts';

export const MONTH_MS = 30 * DAY_MS;
/** Only this member reports the pool as shared, so one history serves to measure both kinds. */
export const SHARING_MEMBER = serverName(cluster, 2);
const JOBS_PER_BATCH = 500;
/** The pool of the simulator's instances. */
const POOL = 'local';

/** The time of each step is relative to the job's creation. A deleted job has no status. */
const JOB_STEPS = [
  { afterMs: 0, verb: 'created', description: 'Creating instance', status: 'Stopped' },
  { afterMs: 1000, verb: 'started', description: 'Starting instance', status: 'Running' },
  { afterMs: 120_000, verb: 'shutdown', description: 'Stopping instance', status: 'Stopped' },
  { afterMs: 121_000, verb: 'deleted', description: 'Deleting instance', status: null },
] as const;

const timesOf = (fromMs: number, toMs: number, stepMs: number): number[] =>
  Array.from({ length: (toMs - fromMs) / stepMs }, (_, index) => fromMs + index * stepMs);

function instanceFact(
  { project, name }: InstanceRef,
  member: string,
  createdAtMs: number,
  status = 'Running',
): Fact {
  const value = {
    ...instanceOf(name, member, { project, status, createdAtMs }),
    placement: { rootPool: POOL },
  };
  return fact(instanceName(value), createdAtMs, value, instanceKind(member));
}

/** Without this record, the member's instances count as never read. */
function countsFact(member: string, running: number, atMs: number): Fact {
  const none = { stopped: 0, frozen: 0, error: 0, other: 0, virtualMachines: 0 };
  return fact(member, atMs, { ...none, running, containers: running } satisfies CountsFact, 'counts');
}

type Job = { facts: Fact[]; occurrences: NewOccurrence[]; usage: UsageSample };

function jobAt(index: number, member: string, createdAtMs: number, stepMs: number): Job {
  const ref = { project: CI_PROJECT, name: `past-job-${index}` };
  const source = `/1.0/instances/${ref.name}`;
  const facts = JOB_STEPS.map(({ afterMs, status }) => ({
    ...instanceFact(ref, member, createdAtMs, status ?? 'Stopped'),
    fromMs: createdAtMs + afterMs,
    ...(status === null && { value: null }),
  }));
  const occurrences = JOB_STEPS.flatMap(({ afterMs, verb, description }): NewOccurrence[] => {
    const atMs = createdAtMs + afterMs;
    const shared = { location: member, requestor: null };
    const event = {
      ...shared,
      atMs,
      action: `instance-${verb}`,
      source,
      subject: ref.name,
      project: ref.project,
    };
    const operation = {
      ...shared,
      id: `${ref.name}-${verb}`,
      class: 'task',
      description,
      status: 'Success',
      status_code: 200,
      may_cancel: false,
      err: '',
      createdAtMs: atMs,
      updatedAtMs: atMs,
      progress: null,
      subjects: [`${source}?project=${ref.project}`],
    };
    return [
      { atMs, member, kind: 'lifecycle', event },
      { atMs, member, kind: 'operation', operation },
    ];
  });
  return {
    facts,
    occurrences,
    usage: usageSample(createdAtMs, { ...ref, member, stepMs, sizeBytes: 2 ** 30 }),
  };
}

/** `endMs` must be a whole hour. */
export async function writeUsageMonth(
  directory: string,
  { control }: Sim,
  endMs: number,
  jobs = 0,
): Promise<void> {
  const state = control.state();
  const figures = createPastFigures(state);
  const placed = state.instances
    .list()
    .map((each) => ({ each, member: state.world.get(each.memberId)?.name ?? '' }));
  const members = [...new Set(placed.map(({ member }) => member))];
  const [minutes, fiveMinutes] = USAGE_TIERS;
  const [startMs, recentMs] = [endMs - MONTH_MS, endMs - 2 * HOUR_MS];
  const store = await unwrap(openSqlite(historyFile(directory)));
  const database = new DatabaseSync(historyFile(directory));
  let seq = 0;
  const write = (contents: Partial<Batch>): Promise<void> =>
    unwrap(store.write(batch((seq += 1), endMs, { cluster, ...contents })));

  const fill = async ({ stepMs, chunkMs }: Tier, fromMs: number, toMs: number): Promise<void> => {
    const usage = timesOf(fromMs, fromMs + chunkMs, stepMs).flatMap((atMs) =>
      placed.map(({ each, member }): UsageSample => {
        const used = seededUsage(each, state.seed, atMs, atMs + stepMs);
        return {
          ...usageSample(atMs, { project: each.project, name: each.name, member, stepMs }),
          ...used,
          ...figures.running(each, atMs, atMs + stepMs),
          ...(stepMs > MINUTE_MS && { memoryPeak: { bytes: used.memoryBytes, atMs } }),
        };
      }),
    );
    await write({ usage });
    const copy = database.prepare(
      'insert into samples (series, step_ms, from_ms, data) select series, step_ms, ?, data from samples where step_ms = ? and from_ms = ?',
    );
    database.exec('BEGIN');
    for (const atMs of timesOf(fromMs + chunkMs, toMs, chunkMs)) copy.run(atMs, chunkMs, fromMs);
    database.exec('COMMIT');
  };

  await write({
    facts: [
      ...members.flatMap((member) =>
        memberFacts(member, startMs, [{ name: POOL, driver: 'btrfs', remote: member === SHARING_MEMBER }]),
      ),
      ...members.map((member) => countsFact(member, placed.length / members.length, startMs)),
      ...placed.map(({ each, member }) => instanceFact(each, member, startMs)),
    ],
  });
  await fill(fiveMinutes, startMs, recentMs);
  await fill(minutes, recentMs, endMs);
  const { stepMs } = fiveMinutes;
  for (let first = 0; first < jobs; first += JOBS_PER_BATCH) {
    const some = Array.from({ length: Math.min(JOBS_PER_BATCH, jobs - first) }, (_, offset) => {
      const index = first + offset;
      const atMs = startMs + Math.floor(((recentMs - startMs) * index) / jobs / stepMs) * stepMs;
      return jobAt(index, members[index % members.length] ?? '', atMs, stepMs);
    });
    await write({
      facts: some.flatMap(({ facts }) => facts),
      occurrences: some.flatMap(({ occurrences }) => occurrences),
      usage: some.map(({ usage }) => usage),
    });
  }
  const readings: [Metric, number][] = [
    ['answered', 1],
    ['memoryUsed', 2 ** 36],
    [`pool:${POOL}`, 2 ** 44],
  ];
  for (const member of members) {
    const samples = timesOf(startMs, endMs, 15 * MINUTE_MS).flatMap((atMs) =>
      readings.map(([metric, reading]) => {
        const sum = toStoredValue(metric, reading);
        return sample(atMs, { member, metric, sum, min: sum, max: sum });
      }),
    );
    await write({ samples });
  }
  while (await unwrap(store.upkeep(DEFAULT_RETENTION, endMs)));
  database.close();
  await store.close();
}
