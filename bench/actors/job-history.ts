/** Extends a short recording of the simulated site to a month, in which one recorded CI job is repeated. */

import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import { VIEW_KINDS, instanceKind, instanceName } from '#core/history/facts.ts';
import { historyFile } from '#core/history/location/location.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Batch } from '#core/history/store.ts';
import { INCIDENT_KIND, PastIncident } from '#core/history/stored/incident-records.ts';
import { batch } from '#core/history/testing/batches.ts';
import { CLUSTER_KEY as cluster } from './rollcall.ts';
import { CI_PROJECT, WHOLE_JOB } from './simulated-site.ts';

export const MONTH_MS = 30 * DAY_MS;
const JOBS_PER_BATCH = 500;

type Records = Pick<Batch, 'facts' | 'occurrences'>;

export type SiteRecording = {
  /** The state before this time is taken to have lasted for the whole month. */
  calmAtMs: number;
  lastMs: number;
  members: string[];
  withoutJobs: Pick<Batch, 'facts' | 'changes' | 'occurrences'>;
  incidents: PastIncident[];
  job: Records;
};

const mentions = (record: unknown, text: string): boolean => JSON.stringify(record).includes(text);

export async function readSiteRecording(directory: string, calmAtMs: number): Promise<SiteRecording> {
  const store = await unwrap(openSqlite(historyFile(directory)));
  const lastMs = (await unwrap(store.last(cluster)))?.atMs ?? calmAtMs;
  const members = (await unwrap(store.at(cluster, ['member'], lastMs))).map(({ name }) => name);
  const kinds = [...VIEW_KINDS, 'lane', 'instance-state', ...members.map(instanceKind)];
  const facts = await unwrap(store.over(cluster, kinds, 0, lastMs + 1));
  const query = { cluster, fromMs: calmAtMs, toMs: lastMs + 1, limit: 100_000 };
  const changes = (await unwrap(store.changes(query))).items.toReversed();
  const events = (await unwrap(store.occurrences(query))).items.toReversed();
  const { items } = await unwrap(store.records({ kinds: [INCIDENT_KIND] }));
  await store.close();
  const job = {
    facts: facts.filter(({ name }) => name === instanceName(WHOLE_JOB)),
    occurrences: events.filter((each) => mentions(each, WHOLE_JOB.name)),
  };
  if (!mentions(job, 'instance-created') || !mentions(job, 'instance-deleted'))
    throw new Error(`the recording lacks the start or the end of ${WHOLE_JOB.name}`);
  if (items.length === 0) throw new Error('the recording has no resolved incident');
  return {
    calmAtMs,
    lastMs,
    members,
    job,
    incidents: items.map(({ body }) => PastIncident.parse(body)),
    withoutJobs: {
      facts: facts.filter(({ name }) => !name.startsWith(`${CI_PROJECT}/`)),
      changes,
      occurrences: events.filter((each) => !mentions(each, '/job-')),
    },
  };
}

/** Any number near the time of the recording is taken for a timestamp. */
function moved(json: string, { calmAtMs }: SiteRecording, byMs: number): Records {
  return JSON.parse(json, (_key, value: unknown) =>
    typeof value === 'number' && Math.abs(value - calmAtMs) < DAY_MS ? value + byMs : value,
  );
}

/** Spreads the jobs evenly over the month and the members. */
function copyJob(recording: SiteRecording, index: number, count: number): Records {
  const { job, members } = recording;
  const host = members.find((name) => job.facts.some(({ kind }) => kind === instanceKind(name))) ?? '';
  const json = JSON.stringify(job)
    .replaceAll(WHOLE_JOB.name, `job-${index}`)
    .replaceAll(host, members[index % members.length] ?? host)
    // Each copy needs its own UUIDs, or it would be the same instance under a new name.
    .replaceAll(/\b[\da-f]{8}(?=-[\da-f]{4}-)/g, String(index).padStart(8, '0'));
  return moved(json, recording, Math.round(HOUR_MS - MONTH_MS + ((MONTH_MS - 2 * HOUR_MS) * index) / count));
}

export async function writeMonth(directory: string, recording: SiteRecording, jobs: number): Promise<void> {
  const { calmAtMs, lastMs, withoutJobs, incidents } = recording;
  const store = await unwrap(openSqlite(historyFile(directory)));
  let seq = 0;
  const write = (contents: Partial<Batch>): Promise<void> =>
    unwrap(store.write(batch((seq += 1), lastMs, { cluster, ...contents })));
  const initial = withoutJobs.facts.filter(({ fromMs }) => fromMs < calmAtMs);
  await write(moved(JSON.stringify({ facts: initial, occurrences: [] }), recording, -MONTH_MS));
  for (let first = 0; first < jobs; first += JOBS_PER_BATCH) {
    const length = Math.min(JOBS_PER_BATCH, jobs - first);
    const copies = Array.from({ length }, (_, index) => copyJob(recording, first + index, jobs));
    await write({
      facts: copies.flatMap(({ facts }) => facts),
      occurrences: copies.flatMap(({ occurrences }) => occurrences),
    });
  }
  await write({ ...withoutJobs, facts: withoutJobs.facts.filter(({ fromMs }) => fromMs >= calmAtMs) });
  await unwrap(
    store.putRecords(
      incidents.flatMap((each) => incidentRecords(each)),
      lastMs,
    ),
  );
  await store.close();
}
