/** Selects the rows of `records` for an export: incidents, silences, alerts, actions and maintenance runs. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { type Snapshot, type TableRow, readPages } from '../sql/table-pages.ts';
import { STATE_KIND } from '../stored/alert-records.ts';
import { INCIDENT_KIND, StoredDelivery, deliveryKind } from '../stored/incident-records.ts';
import { LATEST_RUN_KIND, StoredMaintenanceRun } from '../stored/maintenance-run.ts';
import { parseJson } from '../stored/read.ts';

/** Queued messages would be sent a second time, and the status of a channel describes this installation. */
const OMITTED_KINDS: ReadonlySet<unknown> = new Set(['message', 'channel-status']);

const WithId = z.object({ id: z.string() });

/** The fields by which records of any kind refer to a cluster or an incident. */
const References = z.partial(
  z.object({
    id: z.string(),
    cluster: z.nullable(z.string()),
    incident: z.string(),
    state: z.object({ incident: z.nullable(WithId) }),
    message: z.object({ alert: z.nullable(z.object({ cluster: z.string() })) }),
  }),
);

const referencesOf = ({ body }: TableRow): z.infer<typeof References> =>
  References.safeParse(parseJson(String(body))).data ?? {};

/** Returns a function that maps a page of records to the rows to export. */
export async function createRecordSelector(
  snapshot: Snapshot,
  cluster: string | undefined,
): Promise<(rows: TableRow[]) => TableRow[]> {
  const isSelected = cluster === undefined ? () => true : await createClusterFilter(snapshot, cluster);
  return (rows) =>
    rows
      .filter((row) => !OMITTED_KINDS.has(row['kind']) && isSelected(row))
      .map(failIfQueued)
      .map(pauseIfRunning);
}

async function createClusterFilter(snapshot: Snapshot, cluster: string): Promise<(row: TableRow) => boolean> {
  const incidents = new Set<string>();
  for await (const rows of readPages(snapshot, 'records', sql`kind in (${INCIDENT_KIND}, ${STATE_KIND})`)) {
    for (const references of rows.map(referencesOf)) {
      const id = references.id ?? references.state?.incident?.id;
      if (references.cluster === cluster && id !== undefined) incidents.add(id);
    }
  }
  return (row) => {
    if (isDelivery(row)) return incidents.has(String(row['kind']).slice(deliveryKind('').length));
    const { cluster: owner, incident, message } = referencesOf(row);
    // A silence without a cluster applies to all clusters.
    if (owner !== undefined) return owner === null || owner === cluster;
    return message?.alert?.cluster === cluster || (incident !== undefined && incidents.has(incident));
  };
}

const isDelivery = ({ kind }: TableRow): boolean => String(kind).startsWith(deliveryKind(''));

/** An import must not evacuate members by itself, possibly long after the export or next to the original. */
function pauseIfRunning(row: TableRow): TableRow {
  const run =
    row['kind'] === LATEST_RUN_KIND
      ? StoredMaintenanceRun.safeParse(parseJson(String(row['body']))).data
      : undefined;
  if (run === undefined || run.end !== null || run.pause !== null) return row;
  const message = 'The run was imported from an export. Check the cluster, then resume or abort the run.';
  const pause = { kind: 'operator', message, atMs: Number(row['at_ms']) };
  return { ...row, body: JSON.stringify({ ...run, pause }) };
}

/** Without its message, a queued delivery would appear to be waiting forever. */
function failIfQueued(row: TableRow): TableRow {
  const delivery = isDelivery(row)
    ? StoredDelivery.safeParse(parseJson(String(row['body']))).data
    : undefined;
  if (delivery?.state !== 'queued') return row;
  const error = 'still queued when the history was exported';
  return { ...row, body: JSON.stringify({ ...delivery, state: 'failed', error }) };
}
