/** Reads what Rollcall has recorded, after the run. */
import type { ClusterResponse } from '../../../proxy/wire/api.ts';
import type { ExportResponse } from '../../../proxy/wire/export.ts';
import type { Incident, IncidentsResponse, Problem } from '../../../proxy/wire/incident.ts';
import type { InstanceHistory } from '../../../proxy/wire/instance-history.ts';
import type { Uptime } from '../../../proxy/wire/uptime.ts';
import type { Api } from '../checker.ts';
import type { InstanceTruth } from '../truth.ts';
import type { Span } from './spans.ts';
import { CLUSTER_PATH, type View, read } from './views.ts';

/** With `endedAfterMs`, the end was not observed and lies between that time and `endedAtMs`. */
export type RecordedProblem = Problem & { endedAfterMs?: number };
export type RecordedIncident = Omit<Incident, 'problems'> & {
  problems: RecordedProblem[];
  endedAfterMs?: number;
};

export type Records = {
  incidents: RecordedIncident[];
  report: ExportResponse;
  uptime: Uptime;
  /** By instance ID. */
  histories: Map<string, InstanceHistory>;
  replays: { live: View; past: ClusterResponse }[];
};

export const spanOf = ({ startedAtMs, endedAtMs }: RecordedProblem | RecordedIncident): Span => ({
  fromMs: startedAtMs,
  toMs: endedAtMs ?? Infinity,
});

/** The downtime that the availability counts for a member, or for the cluster if `member` is null. */
export function downtimeMs({ ranges: [day] }: Uptime, member: string | null): number {
  const share = member === null ? day?.cluster : day?.members[member];
  return (1 - (share?.up ?? 1)) * (share?.recorded ?? 0) * 86_400_000;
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

export async function readRecords(
  api: Api,
  { fromMs, toMs }: Span,
  views: readonly View[],
  instances: readonly InstanceTruth[],
): Promise<Records> {
  const records: Records = {
    incidents: [],
    report: JSON.parse(
      await read(api, `${CLUSTER_PATH}/export?format=json&from=${iso(fromMs)}&to=${iso(toMs)}`),
    ),
    uptime: JSON.parse(await read(api, `${CLUSTER_PATH}/uptime`)),
    histories: new Map(),
    replays: [],
  };
  const { items }: IncidentsResponse = JSON.parse(await read(api, '/api/incidents'));
  for (const { id } of items.toSorted((a, b) => a.startedAtMs - b.startedAtMs))
    records.incidents.push(JSON.parse(await read(api, `/api/incidents/${id}`)));
  for (const { id, project, name } of instances) {
    const { status, text } = await api(`${CLUSTER_PATH}/projects/${project}/instances/${name}`);
    if (status === 200) records.histories.set(id, JSON.parse(text));
  }
  for (const live of viewsToReplay(views))
    records.replays.push({ live, past: JSON.parse(await read(api, `${CLUSTER_PATH}?at=${iso(live.atMs)}`)) });
  return records;
}
