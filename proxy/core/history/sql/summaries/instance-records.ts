/** Reads where instances and volumes were during the period of a summary. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import * as z from 'zod/mini';
import { volumeRefOf } from '#core/domain/resources/sizes.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { instanceKind, memberOfInstanceKind } from '#core/history/facts.ts';
import type { UsageSummaryQuery } from '#core/history/store.ts';
import { type UnreadableRow, lazilyCompiled, parseJson, readRow } from '#core/history/stored/read.ts';
import { VolumeFact } from '#core/history/stored/volume.ts';
import type { UnparsedFact } from '#core/history/unparsed-facts.ts';
import {
  InstanceIdentity,
  InstanceSettings,
  type SummaryRecord,
  VOLUME,
  isSameInstance,
} from '#core/history/usage-summary.ts';
import { factsAfter, factsAt } from '../facts.ts';
import type { Sql } from '../tables.ts';

/** Writes and other reads run between two slices. */
const SLICE_MS = 3 * HOUR_MS;

const Identity = lazilyCompiled(InstanceIdentity);
const Settings = lazilyCompiled(
  z.extend(InstanceSettings, {
    pools: z.exactOptional(z.array(z.string())),
    placement: z.exactOptional(z.object({ rootPool: z.string() })),
  }),
);

/** The records of one instance while it kept its name and its member, oldest first. */
export type RecordedInstance = { identity: InstanceIdentity; member: string; records: SummaryRecord[] };

type ParsedFact = { identity: InstanceIdentity; member: string; settings: InstanceSettings };

function parseFact({ kind, name, value }: UnparsedFact, unreadable: UnreadableRow[]): ParsedFact | undefined {
  if (value === null) return undefined;
  const [row, member] = [{ kind, name, value: parseJson(value) }, memberOfInstanceKind(kind)];
  if (member === null) {
    const volume = readRow(VolumeFact, row, unreadable);
    if (volume === undefined || !('name' in volume)) return undefined;
    return {
      identity: { ...volumeRefOf(volume), createdAtMs: null, lastUsedAtMs: null },
      member: volume.member,
      settings: { type: VOLUME, status: 'Stopped', ephemeral: false, rootPool: volume.pool },
    };
  }
  const identity = readRow(Identity, row, unreadable);
  const found = identity && readRow(Settings, row, unreadable);
  if (identity === undefined || found === undefined) return undefined;
  const { placement, pools, ...settings } = found;
  // A record can lack the placement, and then only a single pool is certain.
  const rootPool = placement?.rootPool ?? (pools?.length === 1 ? pools[0] : undefined);
  return { identity, member, settings: { ...settings, ...(rootPool !== undefined && { rootPool }) } };
}

/** `DISTINCT` would read every entity. */
async function readInstanceKinds(db: Sql, cluster: string): Promise<string[]> {
  const kinds: string[] = [];
  for (;;) {
    const next = await db
      .selectFrom('entities')
      .select('kind')
      .where('cluster', '=', cluster)
      .where('kind', '>', kinds.at(-1) ?? instanceKind(''))
      .orderBy('kind')
      .limit(1)
      .executeTakeFirst();
    if (next === undefined || memberOfInstanceKind(next.kind) === null) return kinds;
    kinds.push(next.kind);
  }
}

async function* readFacts(
  db: Sql,
  { cluster, members, fromMs, toMs }: UsageSummaryQuery,
): AsyncGenerator<UnparsedFact[]> {
  const kinds = [...(members?.map(instanceKind) ?? (await readInstanceKinds(db, cluster))), 'volume'];
  yield factsAt(db, cluster, kinds, fromMs);
  for (let afterMs = fromMs; afterMs < toMs - 1; afterMs += SLICE_MS) {
    await nextTurn();
    const facts = await factsAfter(db, cluster, kinds, afterMs, Math.min(toMs, afterMs + SLICE_MS + 1));
    yield facts.toSorted((a, b) => a.fromMs - b.fromMs);
  }
}

/** A record without a creation time cannot be compared, so it counts as the same instance. */
const continues = (last: InstanceIdentity, next: InstanceIdentity): boolean =>
  last.createdAtMs === null || next.createdAtMs === null || isSameInstance(last, next);

export async function readInstanceRecords(
  db: Sql,
  query: UsageSummaryQuery,
  unreadable: UnreadableRow[],
): Promise<{ instances: RecordedInstance[]; settings: InstanceSettings[] }> {
  const instances: RecordedInstance[] = [];
  const settings: InstanceSettings[] = [];
  const settingsIndexes = new Map<string, number>();
  const present = new Map<string, RecordedInstance>();
  for await (const facts of readFacts(db, query))
    for (const fact of facts) {
      const key = `${fact.kind}\n${fact.name}`;
      const [previous, parsed] = [present.get(key), parseFact(fact, unreadable)];
      const lastRecord = previous?.records.at(-1);
      if (lastRecord !== undefined) lastRecord[1] = fact.fromMs;
      present.delete(key);
      if (parsed === undefined) continue;
      const { identity, member } = parsed;
      const instance =
        previous && continues(previous.identity, identity) ? previous : { identity, member, records: [] };
      if (instance !== previous) instances.push(instance);
      else if (identity.createdAtMs !== null || previous.identity.createdAtMs === null)
        instance.identity = identity;
      const index = settingsIndexes.getOrInsertComputed(
        JSON.stringify(parsed.settings),
        () => settings.push(parsed.settings) - 1,
      );
      instance.records.push([fact.fromMs, query.toMs, index]);
      present.set(key, instance);
    }
  return { instances, settings };
}
