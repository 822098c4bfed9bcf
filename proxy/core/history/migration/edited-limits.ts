/** Adds the changed limits to edits that releases before 1.7 stored, which have no differences. */

import { differencesByOrigin, storedSettingsOf } from '#core/domain/edits/differences.ts';
import { PROFILE_UPDATED, isEdit, usesProfile } from '#core/domain/edits/edit-events.ts';
import { type Comparison, comparisonsOf, hasDifferences, subjectIdOf } from '#core/domain/edits/evidence.ts';
import { joinEdits } from '#core/domain/edits/join.ts';
import { instanceOf } from '#core/domain/instances/instance-events.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { instanceKind, instanceName } from '../facts.ts';
import { unwrap } from '../read/store-reads.ts';
import { readOccurrenceRows } from '../sql/lists.ts';
import { occurrenceSearchText } from '../sql/search-text.ts';
import type { HistoryStore } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import type { ConversionContext, ConversionStep } from './step.ts';

/** An instance is read within this time after its event. */
const READ_WITHIN_MS = 10 * SECOND_MS;

type EventRow = Extract<Occurrence, { kind: 'lifecycle' }>;

/** Splits events, oldest first, where no reading can belong to both sides. */
function burstsOf(events: readonly EventRow[]): EventRow[][] {
  const bursts: EventRow[][] = [];
  for (const event of events) {
    const burst = bursts.at(-1);
    if (burst && event.atMs - (burst.at(-1)?.atMs ?? 0) <= READ_WITHIN_MS) burst.push(event);
    else bursts.push([event]);
  }
  return bursts;
}

/** These releases did not record whether they had missed events. */
const evidenceAt = (atMs: number): Comparison['evidence'] => ({ atMs, listeningSinceMs: 0 });

async function readComparisons(
  store: HistoryStore,
  cluster: string,
  own: readonly LifecycleEvent[],
  profiles: readonly LifecycleEvent[],
): Promise<Comparison[]> {
  const [first, last] = [own[0], own.at(-1)];
  const ref = first && instanceOf(first);
  if (!ref || !last || first.location === null) return [];
  const [kinds, toMs] = [[instanceKind(first.location)], last.atMs + READ_WITHIN_MS];
  const facts = await unwrap(store.over(cluster, kinds, first.atMs - 1, toMs, instanceName(ref)));
  // The lists of instances report unreadable rows.
  const versions = facts.map(({ fromMs, value }) => ({
    fromMs,
    instance: InstanceFact.safeParse(value).data,
  }));
  return versions.flatMap(({ fromMs, instance }, index): Comparison[] => {
    const { instance: previous, fromMs: sinceMs = fromMs } = versions[index - 1] ?? {};
    // An instance with settings was stored by a release that records its own comparisons.
    if (!instance || instance.settings || previous?.createdAtMs !== instance.createdAtMs) return [];
    // The history does not say which keys are inherited.
    const isInherited = profiles.some((event) => usesProfile(instance, event));
    const differences = differencesByOrigin(
      storedSettingsOf(previous, isInherited),
      storedSettingsOf(instance, isInherited),
    );
    const times = { sinceMs: sinceMs, atMs: fromMs, evidence: evidenceAt(fromMs) };
    // Only some keys are stored, so equal readings do not show that nothing changed.
    return comparisonsOf(instance, differences, times).filter(hasDifferences);
  });
}

async function convertBurst(
  { db, store }: ConversionContext,
  cluster: string,
  burst: readonly EventRow[],
): Promise<void> {
  const events = burst.map(({ event }) => event);
  // The differences of a recorded edit must not be given to its neighbor as well.
  if (events.some(({ edit }) => edit !== undefined)) return;
  const { profiles = [], instances = [] } = Object.groupBy(events, ({ action }) =>
    action === PROFILE_UPDATED ? 'profiles' : 'instances',
  );
  const comparisons: Comparison[] = [];
  for (const own of Map.groupBy(instances, subjectIdOf).values())
    comparisons.push(...(await readComparisons(store, cluster, own, profiles)));
  if (comparisons.length === 0) return;
  const records = new Map(burst.map((row) => [row, { ...row.event, evidence: evidenceAt(row.event.atMs) }]));
  const joined = joinEdits([...records.values(), ...comparisons]);
  await db.transaction().execute(async (trx) => {
    for (const [row, record] of records) {
      const edit = joined.shown(record)?.edit;
      if (edit === undefined) continue;
      const event = { ...row.event, edit };
      await trx
        .updateTable('occurrences')
        .set({ body: JSON.stringify({ event }), shown: occurrenceSearchText({ ...row, event }) })
        .where('id', '=', row.id)
        .execute();
    }
  });
}

export const editedLimits: ConversionStep = {
  subject: 'edits of limits',
  async run(context) {
    const rows = await context.db
      .selectFrom('occurrences')
      .select(['id', 'cluster', 'at_ms', 'kind', 'member', 'body'])
      .where('kind', '=', 'lifecycle')
      .where((eb) => eb.or([eb('body', 'like', '%-updated"%'), eb('body', 'like', '%-restored"%')]))
      .where('body', 'not like', '%"evidence":{%')
      .orderBy('at_ms')
      .orderBy('id')
      .execute();
    const bursts = [...Map.groupBy(rows, ({ cluster }) => cluster)].flatMap(([cluster, own]) => {
      const { items } = readOccurrenceRows(own);
      const edits = items.flatMap((each) => (each.kind === 'lifecycle' && isEdit(each.event) ? each : []));
      return burstsOf(edits).map((burst) => ({ cluster, burst }));
    });
    for (const [index, { cluster, burst }] of bursts.entries()) {
      await convertBurst(context, cluster, burst);
      context.onProgress((index + 1) / bursts.length);
    }
  },
};
