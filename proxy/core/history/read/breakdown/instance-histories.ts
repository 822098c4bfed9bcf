/**
 * Joins the usage summaries of a range into one history for each instance, which continues through renames and moves.
 * Call within `catchStoreErrors`.
 */

import { followName } from '#core/domain/members/renames.ts';
import { instanceKind, instanceName } from '#core/history/facts.ts';
import type { Fact, HistoryStore, Steps, UsageSummaryQuery } from '#core/history/store.ts';
import { type UnreadableRow, readRow } from '#core/history/stored/read.ts';
import {
  InstanceIdentity,
  type InstanceSettings,
  type SummaryTrack,
  type UsageSummary,
  VOLUME,
  isRunning,
  parseSummary,
} from '#core/history/usage-summary.ts';
import { inTurn, mapInTurns } from '#core/util/take-turns.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { readMemberNames, readRenames } from '../member-names.ts';
import { stopIfAborted, unwrap } from '../store-reads.ts';
import type { Period } from './axis.ts';
import { type Identify, type IdentityPeriod, followNames, parseRef } from './instance-names.ts';

/** A period in which an instance did not change. `member` has the name that it has at the end of the range. */
export type Placement = Period & { member: string; identity: InstanceIdentity; settings: InstanceSettings };

/** The usage of an instance on one member. `stored` is `summary.tracks[index]`, and the period is that of its steps. */
export type Track = Period & {
  member: string;
  summary: UsageSummary;
  index: number;
  offset: number;
  stored: SummaryTrack;
};

/** `ref` is the last name, and `key` differs from that of a later namesake. Both lists are oldest first. */
export type InstanceHistory = { key: string; ref: InstanceRef; placements: Placement[]; tracks: Track[] };

export type InstanceHistories = {
  byKey: Map<string, InstanceHistory>;
  identify: Identify;
  /** The longest step of the stored usage. If it exceeds the query's step, the usage is not valid. */
  storedStepMs: number;
  /** Whether any member has the instance with this key at the end of the range. */
  exists(key: string): boolean;
  /** Whether any member had the instance with this key at the start of the range. */
  existed(key: string): boolean;
};

/** Without `member`, the query covers all members. */
type HistoriesQuery = Omit<UsageSummaryQuery, 'members'> & {
  member: string | undefined;
  signal?: AbortSignal | undefined;
};

export const isInPool =
  ({ name, remote }: { name: string; remote: boolean | null }, member: string) =>
  (placement: Placement): boolean =>
    placement.settings.rootPool === name && (remote === true || placement.member === member);

export const listRunning = ({ byKey }: InstanceHistories): Placement[] =>
  [...byKey.values()].flatMap(({ placements }) => placements.filter(isRunning));

/** Returns what a query for one member would have read. */
export function selectMember(histories: InstanceHistories, member: string): InstanceHistories {
  const isOwn = (each: Placement | Track): boolean => each.member === member;
  const own = [...histories.byKey.values()]
    .map((each) => ({
      ...each,
      placements: each.placements.filter(isOwn),
      tracks: each.tracks.filter(isOwn),
    }))
    .filter(({ placements, tracks }) => placements.length + tracks.length > 0);
  return { ...histories, byKey: new Map(own.map((history) => [history.key, history])) };
}

/** Whether the instance is known to have been in none of these placements of its own at `atMs`. */
export function wasAbsent(
  histories: InstanceHistories,
  key: string,
  placements: readonly Placement[],
  atMs: number,
): boolean {
  if (placements.some(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs)) return false;
  const first = histories.byKey.get(key)?.placements[0];
  if (first === undefined || first.settings.type === VOLUME) return false;
  return histories.existed(key) || first.fromMs <= atMs || (first.identity.createdAtMs ?? -Infinity) >= atMs;
}

/** Returns the optional fields for an instance whose last placement on a member or a pool is `last`. */
export function describeDeparture(
  histories: InstanceHistories,
  key: string,
  last: Placement | undefined,
  atMs: number,
): { gone?: 'moved' | 'deleted'; existedAtMs?: number } {
  if (last !== undefined && last.toMs > atMs) return {};
  if (histories.exists(key)) return { gone: 'moved' };
  return { gone: 'deleted', ...(last && { existedAtMs: last.toMs - 1 }) };
}

/** One instance for as long as it kept its name and its member. */
type Presence = IdentityPeriod & Pick<InstanceHistory, 'placements' | 'tracks'> & { member: string };

function openTrack(summary: UsageSummary, stored: SummaryTrack, index: number): Track {
  const [{ stepMs }, { member, firstStep, length, offset }] = [summary, stored];
  const fromMs = (Math.floor(summary.fromMs / stepMs) + firstStep) * stepMs;
  return { fromMs, toMs: fromMs + length * stepMs, member, summary, index, offset, stored };
}

/** Adds a track to the presence that it continues, or else returns a new one. */
function addTrack(track: Track, rangeFromMs: number, continued: Presence | undefined): Presence {
  const { member, summary, stored } = track;
  const placements = continued?.placements ?? [];
  for (const [fromMs, toMs, index] of stored.records) {
    const [last, settings] = [placements.at(-1), summary.settings[index]];
    if (last !== undefined && fromMs < summary.fromMs) last.toMs = toMs;
    else if (settings !== undefined)
      placements.push({ fromMs: Math.max(fromMs, rangeFromMs), toMs, member, identity: stored, settings });
  }
  const { fromMs, toMs } = placements[0] ?? track;
  const presence = continued ?? { identity: stored, member, fromMs, toMs, placements, tracks: [] };
  presence.toMs = placements.at(-1)?.toMs ?? toMs;
  if (stored.createdAtMs !== null) presence.identity = stored;
  if (stored.length > 0) presence.tracks.push(track);
  return presence;
}

async function readPresences(
  store: HistoryStore,
  query: UsageSummaryQuery,
  signal: AbortSignal | undefined,
  unreadable: UnreadableRow[],
): Promise<{ presences: Presence[]; storedStepMs: number }> {
  const presences: Presence[] = [];
  const members = query.members && new Set(query.members);
  let [storedStepMs, open] = [0, new Map<string, Presence>()];
  for (let { fromMs } = query; fromMs < query.toMs && storedStepMs <= query.stepMs;) {
    stopIfAborted(signal);
    const summary = parseSummary(await unwrap(store.usageSummary({ ...query, fromMs })));
    const stillOpen = new Map<string, Presence>();
    for (const [index, stored] of summary.tracks.entries()) {
      const { member, records } = stored;
      if (members?.has(member) === false) continue;
      const key = `${member}\n${instanceName(stored)}`;
      const continued = (records[0]?.[0] ?? fromMs) < fromMs ? open.get(key) : undefined;
      const presence = addTrack(openTrack(summary, stored, index), query.fromMs, continued);
      if (continued === undefined) presences.push(presence);
      if (records.at(-1)?.[1] === summary.toMs) stillOpen.set(key, presence);
    }
    unreadable.push(...summary.unreadable);
    [fromMs, open] = [summary.toMs, stillOpen];
    storedStepMs = Math.max(storedStepMs, summary.storedStepMs);
  }
  return { presences, storedStepMs };
}

const hasFormerName = ({ value }: Fact): boolean =>
  typeof value === 'object' && value !== null && 'formerly' in value;

/** Returns the records of all members at both ends of the range. */
async function readEverywhere(
  store: HistoryStore,
  range: Omit<Steps, 'stepMs'> & { cluster: string },
): Promise<Record<'atStart' | 'atEnd', Fact[]>> {
  const kinds = (await readMemberNames(store, range)).map(instanceKind);
  const at = (atMs: number): Promise<Fact[]> => unwrap(store.at(range.cluster, kinds, atMs));
  return { atStart: await at(range.fromMs), atEnd: await at(range.toMs - 1) };
}

const byStart = (a: Period, b: Period): number => a.fromMs - b.fromMs;

export async function readInstanceHistories(
  store: HistoryStore,
  { member, signal, ...query }: HistoriesQuery,
  unreadable: UnreadableRow[],
): Promise<InstanceHistories> {
  const { cluster, fromMs, toMs } = query;
  const renames = await readRenames(store, { cluster, fromMs, toMs });
  // The loop also visits the names that it adds.
  const names = new Set(member === undefined ? [] : [member]);
  for (const name of names) for (const { before, after } of renames) if (after === name) names.add(before);
  const members = member === undefined ? undefined : [...names];
  const { presences, storedStepMs } = await readPresences(store, { ...query, members }, signal, unreadable);
  presences.sort(byStart);

  // An instance that has left the member can have a new name, or a successor, on another one.
  const { atStart = [], atEnd = [] } = members ? await readEverywhere(store, { cluster, fromMs, toMs }) : {};
  const recorded = presences.filter(({ placements }) => placements.length > 0);
  const left = new Set(
    members && recorded.flatMap((each) => (each.toMs < toMs ? instanceName(each.identity) : [])),
  );
  const successors = atEnd
    .filter((fact) => hasFormerName(fact) || left.has(fact.name))
    .flatMap((fact) => readRow(InstanceIdentity, fact, []) ?? []);
  const identify = await inTurn(() =>
    followNames([...recorded, ...successors.map((identity) => ({ fromMs: toMs, toMs, identity }))]),
  );

  const byKey = new Map<string, InstanceHistory>();
  const existing = new Set(atEnd.map(({ name }) => name));
  const earlier = new Set(atStart.map(({ name }) => identify(parseRef(name), fromMs).key));
  await mapInTurns(presences, (presence) => {
    const { placements, tracks } = presence;
    const { key, ref } = identify(presence.identity, presence.fromMs);
    if (placements[0]?.fromMs === fromMs) earlier.add(key);
    if (placements.at(-1)?.toMs === toMs) existing.add(key);
    const last =
      renames.length === 0 ? presence.member : followName(renames, presence.member, presence, toMs - 1);
    if (last === null || (member ?? last) !== last) return;
    if (last !== presence.member) for (const each of [...placements, ...tracks]) each.member = last;
    const history = byKey.getOrInsert(key, { key, ref, placements, tracks });
    if (history.placements === placements) return;
    history.placements = [...history.placements, ...placements].toSorted(byStart);
    history.tracks = [...history.tracks, ...tracks].toSorted((a, b) => byStart(a.summary, b.summary));
  });
  return {
    byKey,
    identify,
    storedStepMs,
    exists: (key) => existing.has(key),
    existed: (key) => earlier.has(key),
  };
}
