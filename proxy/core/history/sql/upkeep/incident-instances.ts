/** Decides which deleted instances the review of an incident still needs. */

import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { instanceName } from '#core/history/facts.ts';
import { incidentsDuring, readIncident } from '#core/history/read/incidents.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { RecordsQuery } from '#core/history/store.ts';
import { IMPACT_KIND, StoredImpact } from '#core/history/stored/incident-records.ts';
import { ok } from '#core/util/result.ts';
import { listRecords } from '../records.ts';
import type { Sql } from '../tables.ts';
import { type Lifetime, isFault } from './lifetimes.ts';

/** The list of incidents logs unreadable rows. */
const parse: RecordParser = (schema, { items }) =>
  items.flatMap(({ body }) => schema.safeParse(body).data ?? []);

/**
 * An instance was in an incident if the incident names it, or if it existed when one of the problems began, which is
 * the time from which the impact is derived. Overlapping is not enough, because an incident can stay open for weeks.
 */
export async function readIncidentTest(
  db: Sql,
  cluster: string,
  range: { fromMs: number; toMs: number },
): Promise<(lifetime: Lifetime) => boolean> {
  const store = { records: async (query: RecordsQuery) => ok(await listRecords(db, query)) };
  const tests: ((lifetime: Lifetime) => boolean)[] = [];
  for (const { id, startedAtMs, endedAtMs } of await unwrap(incidentsDuring(store, cluster, range))) {
    const overlaps = ({ fromMs, toMs }: Lifetime): boolean =>
      toMs >= startedAtMs && (endedAtMs === null || fromMs <= endedAtMs);
    const incident = await unwrap(readIncident(store, id, parse));
    if (incident === null) {
      tests.push(overlaps);
      continue;
    }
    const [impact] = parse(StoredImpact, await listRecords(db, { kinds: [IMPACT_KIND], id }));
    const names = new Set([
      ...Object.values(impact?.instances ?? {})
        .flat()
        .map((name) => instanceName(parseQualifiedName(name))),
      ...incident.problems.flatMap(({ subject: { kind, name, project = 'default' } }) =>
        kind === 'instance' && name !== null ? instanceName({ project, name }) : [],
      ),
    ]);
    // A large incident names only some of its subjects.
    if (incident.omittedProblems) tests.push((lifetime) => overlaps(lifetime) && lifetime.runs.some(isFault));
    const starts = [incident, ...incident.problems];
    tests.push(
      (lifetime) => names.has(lifetime.name) && overlaps(lifetime),
      ({ fromMs, toMs }) =>
        starts.some(
          (each) => fromMs <= each.startedAtMs && toMs >= (each.startedAfterMs ?? each.startedAtMs),
        ),
    );
  }
  return (lifetime) => tests.some((test) => test(lifetime));
}
