/** Loads the history of a time range for all export formats. */

import type { Cluster } from '#core/cluster/cluster.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import { assessAtTime } from '#core/domain/verdict/assess.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { incidentsDuring } from '#core/history/read/incidents.ts';
import { catchStoreErrors, stopIfAborted, unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore, StoreFailure } from '#core/history/store.ts';
import { NO_HISTORY } from '#core/http/request/at.ts';
import type { Range } from '#core/http/request/range.ts';
import { type Result, err } from '#core/util/result.ts';
import type { IncidentResponse } from '#core/wire/incident.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import { investigate, readInterruptions } from './findings.ts';
import { readLists } from './lists.ts';
import type { Report } from './report-data.ts';

export type ExportData = Pick<
  Report,
  'rangeHistory' | 'cut' | 'hasAllChanges' | 'start' | 'end' | 'findings' | 'interruptions' | 'incident'
>;

type ExportOptions = {
  /** The current state, for an open incident. */
  situation?: Situation | null;
  hasChart?: boolean;
  /** False if the events are only summarized. */
  listsEvents?: boolean;
  signal?: AbortSignal;
};

export async function collectExportData(
  { key, history }: Pick<Cluster, 'key' | 'history'>,
  store: HistoryStore,
  range: Range,
  nowMs: number,
  incident: IncidentResponse | null = null,
  { situation = null, hasChart = true, listsEvents = true, signal }: ExportOptions = {},
): Promise<Result<ExportData, StoreFailure>> {
  const { fromMs, toMs } = range;
  const read = await history.statusHistory(fromMs, toMs, nowMs, undefined, signal);
  if (!read.ok) return read;
  const statusHistory = read.value;
  if (statusHistory === undefined) return err(NO_HISTORY);
  return catchStoreErrors(async () => {
    const { cut, hasAllChanges, ...lists } = await readLists(history, { fromMs, toMs }, listsEvents, signal);
    const notes = await unwrap(store.notes(key, fromMs, toMs, false, incident?.id));
    const start = await verdictAt(history, Math.min(fromMs, nowMs));
    const end = await verdictAt(history, Math.min(toMs, nowMs));
    const incidents = incident === null ? await unwrap(incidentsDuring(store, key, range)) : [incident];
    const rangeHistory = { ...lists, statusHistory, notes, incidents };
    const findings = await investigate(history, statusHistory, range, nowMs, incident, incidents, situation);
    const interruptions =
      hasChart && findings.instances.length > 0
        ? await readInterruptions(history, findings.instances, range, nowMs, signal)
        : [];
    stopIfAborted(signal);
    return { rangeHistory, cut, hasAllChanges, start, end, incident, findings, interruptions };
  });
}

/** Returns null if recording had not started at that time. */
async function verdictAt(past: HistoryReader, atMs: number): Promise<Verdict | null> {
  const { view, moment } = await unwrap(past.view(atMs));
  if (moment.state === 'before') return null;
  return assessAtTime(view.snapshot, moment);
}
