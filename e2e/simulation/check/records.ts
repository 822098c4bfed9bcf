/** Reads what Rollcall has recorded, after the run. */

import type { ClusterResponse } from '#core/wire/api.ts';
import type { Incident, IncidentResponse, IncidentsResponse, Problem } from '#core/wire/incident.ts';
import type { InstanceHistory, InstanceSpans } from '#core/wire/instance-history.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ReviewResponse } from '#core/wire/review.ts';
import type { Uptime } from '#core/wire/uptime.ts';
import type { ExportResponse } from '#features/review/wire/export.ts';
import type { Api } from '../checker.ts';
import { inTrueTime, wallClock } from '../clock.ts';
import type { InstanceTruth } from '../truth.ts';
import { type AllExports, readAllExports } from './exports.ts';
import type { Span } from './spans.ts';
import { CLUSTER_PATH, type View, read } from './views.ts';

export type Records = {
  incidents: IncidentResponse[];
  /** The same incidents with the times of Rollcall's clock, from which users read durations. */
  statedIncidents: Incident[];
  report: ExportResponse;
  review: ReviewResponse;
  uptime: Uptime;
  /** By instance ID. Null if Rollcall does not know the instance. */
  histories: Map<string, InstanceHistory | null>;
  /** The instances that have a lane on the timeline. */
  lanes: InstanceSpans;
  exports: AllExports;
  replays: { live: View; past: ClusterResponse }[];
};

export const spanOf = ({ startedAtMs, endedAtMs }: Problem | Incident): Span => ({
  fromMs: startedAtMs,
  toMs: endedAtMs ?? Infinity,
});

/** Returns the instances in one of a record's lists, without their projects. */
export function namesIn({ params }: ProblemRecord, list: string): string[] {
  const names = params[list];
  return Array.isArray(names) ? names.map((name) => name.split('/').at(-1) ?? name) : [];
}

/** The times that the availability counts for a member, or for the cluster if `member` is null. */
export function countedTime(
  { ranges: [day] }: Uptime,
  member: string | null,
): { upMs: number; downMs: number } {
  const share = member === null ? day?.cluster : day?.members[member];
  const recordedMs = (share?.recorded ?? 0) * 86_400_000;
  const upMs = (share?.up ?? 1) * recordedMs;
  return { upMs, downMs: recordedMs - upMs };
}

const iso = (ms: number): string => new Date(ms).toISOString();

/** Selects both ends of each period with one verdict, one view away from the change. */
function viewsToReplay(views: readonly View[]): View[] {
  return views.filter(({ digest, snapshot }, index) => {
    const isSame = (offset: number): boolean => {
      const other = views[index + offset];
      return other?.digest === digest && other.snapshot.watchedSinceMs === snapshot.watchedSinceMs;
    };
    return isSame(-1) && isSame(1) && !(isSame(-2) && isSame(2));
  });
}

/** After a clock step, Rollcall may keep a moment under its old time or under the corrected one. */
async function replay(api: Api, { atMs, wallAtMs }: View): Promise<ClusterResponse> {
  const at = async (ms: number): Promise<ClusterResponse> =>
    JSON.parse(await read(api, `${CLUSTER_PATH}?at=${iso(ms)}`));
  const past = await at(wallAtMs);
  return past.moment?.state === 'before' ? at(atMs + wallClock.aheadMs) : past;
}

export async function readRecords(
  api: Api,
  { fromMs, toMs }: Span,
  views: readonly View[],
  instances: readonly InstanceTruth[],
): Promise<Records> {
  const earliestMs = Math.min(fromMs, ...views.map(({ wallAtMs }) => wallAtMs));
  const range = `from=${iso(earliestMs)}&to=${iso(toMs + wallClock.aheadMs)}`;
  const records: Omit<Records, 'exports'> = {
    incidents: [],
    statedIncidents: [],
    report: JSON.parse(await read(api, `${CLUSTER_PATH}/export?format=json&${range}`)),
    review: JSON.parse(await read(api, `${CLUSTER_PATH}/review?${range}`)),
    uptime: JSON.parse(await read(api, `${CLUSTER_PATH}/uptime`)),
    histories: new Map(),
    lanes: JSON.parse(await read(api, `${CLUSTER_PATH}/instance-spans`)),
    replays: [],
  };
  const { items }: IncidentsResponse = JSON.parse(await read(api, '/api/incidents'));
  for (const { id } of items.toSorted((a, b) => a.startedAtMs - b.startedAtMs)) {
    const { text } = await api(`/api/incidents/${id}`);
    records.incidents.push(JSON.parse(inTrueTime(text)));
    records.statedIncidents.push(JSON.parse(text));
  }
  for (const { id, project, name } of instances) {
    const { status, text } = await api(`${CLUSTER_PATH}/projects/${project}/instances/${name}`);
    records.histories.set(id, status === 200 ? JSON.parse(inTrueTime(text)) : null);
  }
  for (const live of viewsToReplay(views)) records.replays.push({ live, past: await replay(api, live) });
  const run = { fromMs: earliestMs, toMs: toMs + wallClock.aheadMs };
  return { ...records, exports: await readAllExports(api, run, records.statedIncidents) };
}
