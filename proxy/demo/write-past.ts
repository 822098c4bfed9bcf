/** Writes the demo's generated history to the store, as if Rollcall had recorded it. */
import { createClusterViews } from '../cluster/state/cluster-views.ts';
import { createRecordWriter } from '../history/new-records.ts';
import { DEFAULT_RETENTION } from '../history/retention.ts';
import type { Fact, HistoryStore, NewOccurrence, Sample } from '../history/store.ts';
import type { RecordedChange } from '../wire/change.ts';
import { dailyWork } from './daily-work.ts';
import { type Known, type PastMoments, pastMoments } from './moments.ts';
import { KEPT, samplesByDay } from './samples.ts';
import { NOTES } from './story.ts';
import { DAY_MS, MINUTE_MS } from '../domain/time.ts';

/**
 * Offsets of the views around each change: one before it to compare against, and one after it for delayed
 * effects such as a stale list.
 */
const AROUND_MS = [-2000, 0, 10_000];

/** Extends the generated history until live recording has started, so that there is no gap between them. */
const UNTIL_LIVE_MS = 3000;

const RUN = 'made up';

/**
 * `now` is the cluster's state at the end of the history. Returns the store's error message, or null on
 * success.
 */
export async function writePast(store: HistoryStore, now: Known, endMs: number): Promise<string | null> {
  const { key } = now.snapshot.cluster;
  const past = pastMoments(now, endMs);
  const kept = await store.upkeep({ ...DEFAULT_RETENTION, ...KEPT }, endMs);
  if (!kept.ok) return kept.error.message;
  let seq = 0;
  const write = (records: Partial<Records> & { samples?: Sample[] }) => {
    seq += 1;
    const nothing = { facts: [], changes: [], occurrences: [], samples: [] };
    return store.write({ cluster: key, run: RUN, seq, atMs: endMs + UNTIL_LIVE_MS, ...nothing, ...records });
  };
  const { facts, changes, occurrences } = recordsOf(past, endMs);
  const written = await write({
    facts: [...facts, ...watchFacts(past)].toSorted((a, b) => a.fromMs - b.fromMs),
    changes,
    occurrences: [...occurrences, ...dailyWork(now, past, endMs)].toSorted((a, b) => a.atMs - b.atMs),
  });
  if (!written.ok) return written.error.message;
  for (const { daysAgo, minutes, text } of NOTES) {
    const fromMs = Math.round(endMs - daysAgo * DAY_MS);
    const toMs = fromMs + minutes * MINUTE_MS;
    const times = { fromMs, toMs, createdAtMs: toMs, editedAtMs: toMs };
    const noted = await store.addNote(key, { ...times, text, author: null });
    if (!noted.ok) return noted.error.message;
  }
  const writeSamples = async (): Promise<void> => {
    for (const samples of samplesByDay(now, past, endMs)) if (!(await write({ samples })).ok) return;
  };
  // Samples are written in the background, so that they do not delay the first page load.
  void writeSamples();
  return null;
}

type Records = { facts: Fact[]; changes: RecordedChange[]; occurrences: NewOccurrence[] };

function recordsOf(past: PastMoments, endMs: number): Records {
  const records: Records = { facts: [], changes: [], occurrences: [] };
  let known = past.at(past.firstMs);
  const { key } = known.snapshot.cluster;
  const views = createClusterViews();
  views.add(known.snapshot);
  const writer = createRecordWriter({
    detail: (name) => known.detail(name),
    hardware: (name) => known.hardware(name),
    allInstances: () => known.instances,
  });
  const around = past.turns.flatMap((turnMs) => AROUND_MS.map((ms) => turnMs + ms));
  const moments = new Set([past.firstMs, ...around.toSorted((a, b) => a - b), endMs]);
  for (const atMs of moments) {
    if (atMs < past.firstMs || atMs > endMs) continue;
    known = past.at(atMs);
    const { view, delta } = views.publish(known.snapshot);
    const heard = writer.hear(view, delta);
    const names = known.snapshot.members.map(({ server_name }) => server_name);
    records.facts.push(...heard.facts, ...writer.look(names, view.snapshot));
    records.changes.push(...delta.changes.toReversed());
    records.occurrences.push(...heard.occurrences);
  }
  views.remove(key);
  return records;
}

function watchFacts({ firstMs, stopped, noQuorum }: PastMoments): Fact[] {
  const fact = (fromMs: number, value: Fact['value']): Fact => ({ kind: 'watch', name: '', fromMs, value });
  const blind = [
    { ...stopped, cause: 'not-running' },
    { ...noQuorum, cause: 'unanswered' },
  ];
  return [
    fact(firstMs, { state: 'watching' }),
    ...blind.flatMap(({ fromMs, toMs, cause }) => [
      fact(fromMs + 1, { state: 'blind', cause }),
      fact(toMs, { state: 'watching' }),
    ]),
  ];
}
