/** Writes the demo's generated history to the store, as if Rollcall had recorded it. */

import { createClusterViews } from '#core/cluster/state/cluster-views.ts';
import type { ObservedSnapshot } from '#core/domain/instances/instance-evidence.ts';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Fact, HistoryStore, NewOccurrence, Sample, UsageSample } from '#core/history/store.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { createRecordWriter } from '#core/history/write/new-records.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { dailyEvents, unexpectedStopEvents } from './daily-events.ts';
import { type PastIncidents, createPastIncidents } from './incidents.ts';
import { usageBatches } from './instance-usage.ts';
import type { PastUsage } from './past-usage.ts';
import { createReplay } from './replay.ts';
import { DEMO_RETENTION, samplesByDay } from './samples.ts';
import { NOTES } from './story.ts';
import { type DemoClusterState, type DemoTimeline, createDemoTimeline } from './timeline.ts';

/** A snapshot precedes each change by this time, unless the previous change was recent. */
const BASELINE_MS = 2 * SECOND_MS;
/** Snapshots follow a change while Rollcall waits: for evidence, to notify, or for the end of flapping. */
const WAITING_OFFSETS_S = [10, 16, 26, 42, 77, 610];

const RUN_ID = 'made up';

/**
 * `now` is the cluster's state at the end of the history. Returns the store's error message, or null on
 * success.
 */
export async function writeDemoHistory(
  store: HistoryStore,
  now: DemoClusterState,
  pastUsage: PastUsage,
  endMs: number,
): Promise<string | null> {
  const { key } = now.snapshot.cluster;
  const past = createDemoTimeline(now, pastUsage, endMs);
  const upkeep = await store.upkeep({ ...DEFAULT_RETENTION, ...DEMO_RETENTION }, endMs);
  if (!upkeep.ok) return upkeep.error.message;
  const { facts, changes, occurrences, incidents } = recordsOf(now, past, endMs);
  let seq = 0;
  const write = (records: Partial<Records> & { samples?: Sample[]; usage?: UsageSample[] }) => {
    seq += 1;
    const empty = { facts: [], changes: [], occurrences: [], samples: [] };
    return store.write({ cluster: key, run: RUN_ID, seq, atMs: endMs, ...empty, ...records });
  };
  const written = await write({
    facts: [...facts, ...watchFacts(past)].toSorted((a, b) => a.fromMs - b.fromMs),
    changes,
    occurrences: [...occurrences, ...dailyEvents(now, past, endMs)].toSorted((a, b) => a.atMs - b.atMs),
  });
  if (!written.ok) return written.error.message;
  const stored = await store.putRecords(incidents.records, endMs);
  if (!stored.ok) return stored.error.message;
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

function recordsOf(
  now: DemoClusterState,
  past: DemoTimeline,
  endMs: number,
): Records & { incidents: PastIncidents } {
  const records: Records = { facts: [], changes: [], occurrences: [] };
  let state = past.at(past.firstMs);
  const { key } = state.snapshot.cluster;
  const views = createClusterViews();
  views.add(state.snapshot);
  const replay = createReplay(past);
  const incidents = createPastIncidents(key, past);
  const writer = createRecordWriter({
    detail: (name) => state.detail(name),
    hardware: (name) => state.hardware(name),
    allInstances: () => state.instances,
    instanceRecords: replay.records,
    placement: () => state.placement,
  });
  const record = (
    snapshot: ObservedSnapshot,
    events: readonly LifecycleEvent[],
    hasDetails: boolean,
  ): void => {
    const { view, delta } = views.publish(snapshot, events);
    const recorded = writer.recordView(view, delta);
    const names = hasDetails ? snapshot.members.map(({ server_name }) => server_name) : [];
    records.facts.push(...recorded.facts, ...writer.recordDetails(names, view.snapshot));
    // The replay skips the polls in which nothing changes, which is not a data gap.
    records.changes.push(...delta.changes.map((change) => ({ ...change, sinceMs: null })).toReversed());
    records.occurrences.push(...recorded.occurrences);
    incidents.add(view.snapshot);
  };
  const events = unexpectedStopEvents(now, past);
  const replayAt = (atMs: number, isChange = false): void => {
    state = past.at(atMs);
    const received = events.filter((event) => event.atMs === atMs);
    record(replay.conclude(state, received), received, isChange);
  };
  const changeTimes = [...new Set([past.firstMs, ...past.changeTimes])];
  for (const [index, changeMs] of changeTimes.entries()) {
    if (changeMs - state.snapshot.observedAtMs > MINUTE_MS) replayAt(changeMs - BASELINE_MS);
    replayAt(changeMs, true);
    for (const seconds of WAITING_OFFSETS_S) {
      const atMs = changeMs + seconds * SECOND_MS;
      const isWaiting = incidents.hasProblems() || replay.records().length > 0;
      if (isWaiting && atMs < (changeTimes[index + 1] ?? endMs) - BASELINE_MS) replayAt(atMs);
    }
  }
  state = past.at(endMs);
  record(state.snapshot, [], true);
  views.remove(key);
  return { ...records, incidents };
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
