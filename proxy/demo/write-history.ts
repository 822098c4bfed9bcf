/** Writes the demo's generated history to the store, as if Rollcall had recorded it. */
import { createClusterViews } from '../cluster/state/cluster-views.ts';
import { createRecordWriter } from '../history/write/new-records.ts';
import { DEFAULT_RETENTION } from '../history/upkeep/retention.ts';
import type { Fact, HistoryStore, NewOccurrence, Sample, UsageSample } from '../history/store.ts';
import { incidentRecords } from '../history/read/incidents.ts';
import type { RecordedChange } from '../wire/change.ts';
import { dailyEvents } from './daily-events.ts';
import { type DemoClusterState, type DemoTimeline, createDemoTimeline } from './timeline.ts';
import { pastIncidents } from './incidents.ts';
import { usageBatches } from './instance-usage.ts';
import { DEMO_RETENTION, samplesByDay } from './samples.ts';
import { NOTES } from './story.ts';
import { DAY_MS, MINUTE_MS } from '../domain/time.ts';

/**
 * A snapshot is generated at each of these offsets from a change: before it as a baseline, at the change, and
 * after it for delayed effects such as a stale member list.
 */
const VIEW_OFFSETS_MS = [-2000, 0, 10_000];

/** Extends the generated history until live recording has started, so that there is no gap between them. */
const UNTIL_LIVE_MS = 3000;

const RUN_ID = 'made up';

/**
 * `now` is the cluster's state at the end of the history. Returns the store's error message, or null on
 * success.
 */
export async function writeDemoHistory(
  store: HistoryStore,
  now: DemoClusterState,
  endMs: number,
): Promise<string | null> {
  const { key } = now.snapshot.cluster;
  const past = createDemoTimeline(now, endMs);
  const upkeep = await store.upkeep({ ...DEFAULT_RETENTION, ...DEMO_RETENTION }, endMs);
  if (!upkeep.ok) return upkeep.error.message;
  let seq = 0;
  const write = (records: Partial<Records> & { samples?: Sample[]; usage?: UsageSample[] }) => {
    seq += 1;
    const empty = { facts: [], changes: [], occurrences: [], samples: [] };
    return store.write({ cluster: key, run: RUN_ID, seq, atMs: endMs + UNTIL_LIVE_MS, ...empty, ...records });
  };
  const { facts, changes, occurrences } = recordsOf(past, endMs);
  const written = await write({
    facts: [...facts, ...watchFacts(past)].toSorted((a, b) => a.fromMs - b.fromMs),
    changes,
    occurrences: [...occurrences, ...dailyEvents(now, past, endMs)].toSorted((a, b) => a.atMs - b.atMs),
  });
  if (!written.ok) return written.error.message;
  const incidents = await store.putRecords(pastIncidents(past, endMs).flatMap(incidentRecords), endMs);
  if (!incidents.ok) return incidents.error.message;
  for (const { daysAgo, minutes, text } of NOTES) {
    const fromMs = Math.round(endMs - daysAgo * DAY_MS);
    const toMs = fromMs + minutes * MINUTE_MS;
    const times = { fromMs, toMs, createdAtMs: toMs, editedAtMs: toMs };
    const noted = await store.addNote(key, { ...times, text, author: null });
    if (!noted.ok) return noted.error.message;
  }
  const writeSamples = async (): Promise<void> => {
    const usageByAge = usageBatches(now, past, endMs);
    for (const samples of samplesByDay(now, past, endMs)) {
      if (!(await write({ samples, usage: usageByAge.next().value ?? [] })).ok) return;
    }
    for (const usage of usageByAge) if (!(await write({ usage })).ok) return;
  };
  // Samples are written in the background, so that they do not delay the first page load.
  void writeSamples();
  return null;
}

type Records = { facts: Fact[]; changes: RecordedChange[]; occurrences: NewOccurrence[] };

function recordsOf(past: DemoTimeline, endMs: number): Records {
  const records: Records = { facts: [], changes: [], occurrences: [] };
  let state = past.at(past.firstMs);
  const { key } = state.snapshot.cluster;
  const views = createClusterViews();
  views.add(state.snapshot);
  const writer = createRecordWriter({
    detail: (name) => state.detail(name),
    hardware: (name) => state.hardware(name),
    allInstances: () => state.instances,
    placement: () => state.placement,
  });
  const viewTimes = past.changeTimes.flatMap((turnMs) => VIEW_OFFSETS_MS.map((ms) => turnMs + ms));
  const times = new Set([past.firstMs, ...viewTimes.toSorted((a, b) => a - b), endMs]);
  for (const atMs of times) {
    if (atMs < past.firstMs || atMs > endMs) continue;
    state = past.at(atMs);
    const { view, delta } = views.publish(state.snapshot);
    const recorded = writer.recordView(view, delta);
    const names = state.snapshot.members.map(({ server_name }) => server_name);
    records.facts.push(...recorded.facts, ...writer.recordDetails(names, view.snapshot));
    records.changes.push(...delta.changes.toReversed());
    records.occurrences.push(...recorded.occurrences);
  }
  views.remove(key);
  return records;
}

function watchFacts({ firstMs, stopped, noQuorum }: DemoTimeline): Fact[] {
  const fact = (fromMs: number, value: Fact['value']): Fact => ({ kind: 'watch', name: '', fromMs, value });
  const gaps = [
    { ...stopped, cause: 'not-running' },
    { ...noQuorum, cause: 'unanswered' },
  ];
  return [
    fact(firstMs, { state: 'watching' }),
    ...gaps.flatMap(({ fromMs, toMs, cause }) => [
      fact(fromMs + 1, { state: 'blind', cause }),
      fact(toMs, { state: 'watching' }),
    ]),
  ];
}
