/** Reads the incidents of a digest. Call within `catchStoreErrors`. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { type DownInstance, downInstancesIn, totalOf } from '#core/domain/summary/downtime.ts';
import { formatBounds, longestOf } from '#core/domain/summary/incident-span.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import { incidentsDuring, readIncident } from '#core/history/read/incidents.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';

function describeDown(down: readonly DownInstance[]): string {
  const longest = formatBounds(longestOf(down.map(({ outages }) => totalOf(outages))));
  const verb = down.length === 1 ? 'was down for' : 'were down, the longest for';
  return `${nameList(down.map(qualifiedName))} ${verb} ${longest}`;
}

/**
 * With `projects`, keeps the incidents in which one of their instances was down or had a problem. Each is titled by those
 * instances, because its own title can name or count those of other teams.
 */
export async function readIncidents(
  { store, parse }: { store: HistoryStore; parse: RecordParser },
  { key, history }: Cluster,
  { fromMs, toMs, projects }: Range & { projects: readonly string[] | null },
): Promise<IncidentSummary[]> {
  const all = (await unwrap(incidentsDuring(store, key, { fromMs, toMs }))).filter(
    ({ startedAtMs }) => startedAtMs < toMs,
  );
  if (projects === null || all.length === 0) return all;
  const range = { fromMs: Math.min(fromMs, ...all.map((each) => each.startedAtMs)), toMs };
  const spans = await unwrap(history.spans({ ...range, instances: null }));
  const teamDown = downInstancesIn(spans, range).filter(({ project }) => projects.includes(project));
  const own: IncidentSummary[] = [];
  for (const summary of all) {
    const { id, startedAtMs, endedAtMs } = summary;
    const down = teamDown
      .map((instance) => ({
        ...instance,
        outages: instance.outages.filter(
          (each) => each.fromMs <= (endedAtMs ?? toMs) && startedAtMs < (each.toMs ?? toMs),
        ),
      }))
      .filter(({ outages }) => outages.length > 0);
    const problems = (await unwrap(readIncident(store, id, parse)))?.problems ?? [];
    const troubled = uniqueOf(
      problems.map(({ subject: { kind, name, project = 'default' } }) =>
        kind === 'instance' && name !== null && projects.includes(project)
          ? qualifiedName({ project, name })
          : null,
      ),
    );
    const isOfHosts = problems.some(({ subject }) => subject.kind !== 'instance');
    if (down.length > 0 && (isOfHosts || troubled.length > 0))
      own.push({ ...summary, pastTitle: describeDown(down) });
    else if (troubled.length > 0) own.push({ ...summary, pastTitle: `${nameList(troubled)} had a problem` });
    // Whom an open incident affects may not be known yet. It gets no line.
    else if (endedAtMs === null) own.push(summary);
  }
  return own;
}
