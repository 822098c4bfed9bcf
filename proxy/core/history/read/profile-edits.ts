/** Reads who edited an instance's profiles, for the page that lists what the instance got through them. */

import { PROFILE_EDIT_MS, coincidesWith, profileEditsOf } from '#core/domain/edits/edit-events.ts';
import type { ObservedEvent } from '#core/domain/edits/evidence.ts';
import type { RecordedEvent } from '#core/wire/event.ts';
import type { Fact, HistoryStore } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import { unwrap } from './store-reads.ts';

const MAX_READ = 1000;

/** `facts` are the instance's stored readings and `events` its events up to `atMs`. The result is sorted newest first. */
export async function readProfileEdits(
  store: HistoryStore,
  { cluster, atMs }: { cluster: string; atMs: number },
  facts: readonly Fact[],
  events: readonly RecordedEvent[],
): Promise<RecordedEvent[]> {
  const inherited = events.filter(({ edit }) => edit?.inherited);
  if (inherited.length === 0) return [];
  const fromMs = Math.min(...inherited.map((each) => each.sinceMs ?? each.atMs)) - PROFILE_EDIT_MS;
  const query = { cluster, fromMs, toMs: atMs + 1, text: 'profile updated /1.0/profiles/', limit: MAX_READ };
  const { items } = await unwrap(store.occurrences(query));
  const readings = facts.flatMap(({ value }) => InstanceFact.safeParse(value).data ?? []);
  const edits = items.flatMap((item) => {
    if (item.kind !== 'lifecycle') return [];
    const { evidence: _evidence, edit: _edit, ...event }: ObservedEvent = item.event;
    return { ...event, id: item.id };
  });
  const used = new Set(readings.flatMap((each) => profileEditsOf(each, edits)));
  return edits.filter((edit) => used.has(edit) && inherited.some((each) => coincidesWith(each, edit)));
}
