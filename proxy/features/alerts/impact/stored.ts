/** An incident that has ended does not change, so its impact is derived once and then stored. */

import type { IncidentImpact } from '#core/domain/summary/incident-impact.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import { stopIfAborted, unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore, StoredRecord } from '#core/history/store.ts';
import { IMPACT_KIND, StoredImpact } from '#core/history/stored/incident-records.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';
import type { DeriveImpact } from './derive.ts';

/** Yields the incidents in order. Call within `catchStoreErrors`. */
export type ImpactReader = (
  incidents: readonly IncidentSummary[],
  signal: AbortSignal,
) => AsyncGenerator<[IncidentSummary, IncidentImpact]>;

type Deps = {
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  derive: DeriveImpact;
  parse: RecordParser;
  now(): number;
};

/** Increase this whenever a change gives a past incident another impact. Stored ones are then derived again. */
const IMPACT_VERSION = 5;

const recordOf = (body: StoredImpact): StoredRecord => ({
  kind: IMPACT_KIND,
  id: body.incident,
  atMs: Math.round(body.endedAtMs),
  untilMs: null,
  body,
});

export function createImpactReader({ store, derive, parse, now }: Deps): ImpactReader {
  return async function* readImpacts(incidents, signal) {
    const rows = await unwrap(store.records({ kinds: [IMPACT_KIND], id: incidents.map(({ id }) => id) }));
    const stored = new Map(parse(StoredImpact, rows).map((each) => [each.incident, each]));
    const added: StoredImpact[] = [];
    try {
      for (const incident of incidents) {
        stopIfAborted(signal);
        const { id, endedAtMs } = incident;
        // Another proxy can have continued the incident during an outage of the database.
        const known = stored.get(id)?.endedAtMs === endedAtMs ? stored.get(id) : undefined;
        if (known !== undefined && known.version >= IMPACT_VERSION) {
          yield [incident, known];
          continue;
        }
        const derived = await unwrap(derive(incident));
        // An older impact is better than none, if the history no longer has the incident.
        const impact = derived.account === null ? (known ?? derived.impact) : derived.impact;
        if (derived.isFinal && endedAtMs !== null)
          added.push({ ...impact, version: IMPACT_VERSION, incident: id, endedAtMs });
        yield [incident, impact];
      }
    } finally {
      // A full disk must not fail the read. The next one derives these impacts again.
      if (added.length > 0) await store.putRecords(added.map(recordOf), now());
    }
  };
}
