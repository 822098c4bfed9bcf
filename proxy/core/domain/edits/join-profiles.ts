/**
 * Matches the events of profiles with the differences that instances inherited.
 *
 * - A PATCH sends its event just before it saves, and echoes only for the instances of the member that received it.
 * - A PUT sends an echo for every instance, and then its event, once all members have responded.
 * - A rejected edit sends its event too.
 */

import type { Difference, Edit } from '#core/wire/event.ts';
import { actorOf } from '../activity/operator.ts';
import { EVENT_LAG_MS } from './edit-events.ts';
import {
  type Comparison,
  type EditRecord,
  MERGED,
  canJoin,
  editOf,
  subjectIdOf,
  timeOf,
  userOf,
} from './evidence.ts';
import type { PossibleEchoes, ProfileEvidence } from './profile-evidence.ts';
import { hasRival } from './rivals.ts';
import { type Wave, concerns, isOfProfile, startOf, wavesOf } from './waves.ts';

export type ProfileMatches = {
  edits: Map<EditRecord, Edit>;
  /** The event of the profile that got the differences. */
  origins: Map<Comparison, EditRecord>;
  /** The differences that more than one user can have made. */
  contested: Set<Comparison>;
};

/** The events that can have made a wave. */
type Claims = {
  /** The nearest comes first. */
  events: EditRecord[];
  /** How many edits that send echoes the wave's readings can cover, and how many they surely cover. */
  saves: number;
  certainSaves: number;
  /** The users that the echoes name. */
  users: ReadonlySet<string>;
};

/** The event of a PATCH is just before the first echo, and that of a PUT is next to the last. */
function distanceOf(event: EditRecord, { echoed, readAtMs }: Wave): number {
  const { firstMs = readAtMs, lastMs = readAtMs } = echoed ?? {};
  return timeOf(event) < firstMs ? firstMs - timeOf(event) : Math.abs(timeOf(event) - lastMs);
}

function claimsOf(
  wave: Wave,
  unused: readonly EditRecord[],
  possibleEchoes: readonly PossibleEchoes[],
): Claims {
  const all = unused.filter((each) => concerns(each, wave) && canJoin(each, wave.comparisons[0]));
  const betweenReadings = all.filter(
    (each) => wave.sinceMs < timeOf(each) + EVENT_LAG_MS && timeOf(each) <= wave.readAtMs,
  );
  const next = [...wave.next];
  const adjacent = all.filter((each) => {
    const distance = distanceOf(each, wave);
    return distance <= EVENT_LAG_MS && next.every((other) => distanceOf(each, other) > distance);
  });
  const covered = possibleEchoes.flatMap(({ instance, events, doubtful }) => {
    const isOwn = wave.ids.has(subjectIdOf(instance));
    if (!isOwn && ![...betweenReadings, ...adjacent].some((each) => isOfProfile(instance, each))) return [];
    const own = events.filter(
      (each) => wave.sinceMs < timeOf(each) && timeOf(each) <= wave.comparisons[0].atMs,
    );
    const certain = own.filter((each) => isOwn && !doubtful.has(each) && timeOf(each) <= wave.readAtMs);
    return isOwn || own.length > 1 ? [{ own, certain }] : [];
  });
  const saves = covered.reduce((most, { own }) => Math.max(most, own.length), 1);
  const certainSaves = covered.reduce((most, { certain }) => Math.max(most, certain.length), 1);
  const users = new Set([...wave.echoes, ...covered.flatMap(({ own }) => own)].map(userOf).filter(Boolean));
  const isNamed = (event: EditRecord): boolean => saves > 1 || users.size === 0 || users.has(userOf(event));
  // A slow member delays the event of a PUT, unless the next edit has begun by then.
  const delayed = all.filter(
    (each) =>
      timeOf(each) > startOf(wave) && next.every((other) => timeOf(each) + EVENT_LAG_MS < startOf(other)),
  );
  const prompt = adjacent.filter(isNamed);
  const finishing = prompt.length >= saves ? prompt : [...prompt, ...delayed.filter(isNamed)];
  const hasEchoes = wave.echoed !== null || saves > 1;
  const events = [...new Set([...betweenReadings, ...(hasEchoes ? finishing : [])])];
  return {
    events: events.toSorted((a, b) => distanceOf(a, wave) - distanceOf(b, wave)),
    saves,
    certainSaves,
    users,
  };
}

const usersOf = ({ events }: Claims): Set<string> => new Set(events.map(userOf));

/** Whether an edit that sent echoes has not sent its own event yet. */
const lacksEvent = (claims: Claims): boolean =>
  claims.events.length < claims.saves || [...claims.users].some((user) => !usersOf(claims).has(user));

/** Otherwise, one of several events can be that of a rejected edit, or of an earlier one that a member applied late. */
function isOneBurst({ events, certainSaves }: Claims): boolean {
  const times = events.map(timeOf);
  return events.length === certainSaves && Math.max(...times) - Math.min(...times) <= EVENT_LAG_MS;
}

const isClear = (claims: Claims): boolean =>
  !lacksEvent(claims) &&
  new Set(claims.events.map(subjectIdOf)).size === 1 &&
  (usersOf(claims).size === 1 || isOneBurst(claims));

/** The most common differences come first, because an instance can override a key. */
function unionOf(comparisons: readonly Comparison[]): Edit {
  const alike = Map.groupBy(
    comparisons.flatMap(({ edit }): Difference[] => edit?.differences ?? []),
    (difference) => JSON.stringify(difference),
  );
  return editOf(
    [...alike.values()].toSorted((a, b) => b.length - a.length).flatMap((same) => same.slice(0, 1)),
    comparisons.reduce((most, { edit }) => Math.max(most, edit?.omitted ?? 0), 0),
  );
}

/** `origin` is the event that gets the wave's differences. It is undefined in doubt. */
type Match = Claims & { wave: Wave; origin: EditRecord | undefined };

const isUsedBy = (match: Match, event: EditRecord): boolean =>
  match.origin === event ||
  (match.origin !== undefined && usersOf(match).size > 1 && match.events.includes(event));

function matchWaves(evidence: ProfileEvidence): Match[] {
  const { events, inherited, echoOf, possibleEchoes } = evidence;
  const matches = new Map<Wave, Match>();
  for (const wave of wavesOf(inherited, echoOf)) {
    const previous = [...wave.previous].flatMap((each) => matches.get(each) ?? []);
    const unused = events.filter((event) => previous.every((each) => !isUsedBy(each, event)));
    const claims = claimsOf(wave, unused, possibleEchoes);
    const isCertain = isClear(claims) && !hasRival(wave, claims, evidence);
    matches.set(wave, { ...claims, wave, origin: isCertain ? claims.events[0] : undefined });
  }
  return [...matches.values()];
}

function editOfProfile(
  event: EditRecord,
  matches: readonly Match[],
  checks: readonly Comparison[],
): Edit | undefined {
  const claimed = matches.filter(({ events }) => events.includes(event));
  const own = claimed.filter(({ origin }) => origin === event);
  if (own.length === 0 && claimed.length > 0)
    return claimed.every(({ origin }) => origin !== undefined) ? MERGED : undefined;
  const comparisons = own.flatMap(({ wave }) => wave.comparisons);
  const savedAtMs =
    own.length === 0 ? timeOf(event) + EVENT_LAG_MS : Math.min(...own.map(({ wave }) => startOf(wave)));
  const isCounted =
    checks.some(
      (check) =>
        subjectIdOf(check) === subjectIdOf(event) && canJoin(event, check) && timeOf(check) >= savedAtMs,
    ) &&
    claimed.every(({ origin, saves }) => origin === event && saves === 1) &&
    matches.every(
      (each) =>
        !concerns(event, each.wave) || (!lacksEvent(each) && canJoin(event, each.wave.comparisons[0])),
    );
  if (own.length === 0 && !isCounted) return undefined;
  const sharing = own.flatMap(({ events }) => events).toSorted((a, b) => timeOf(a) - timeOf(b));
  const authors = [
    ...new Map(sharing.map((each) => [userOf(each), actorOf(each) ?? 'an unknown user'])).values(),
  ];
  return {
    ...unionOf(comparisons),
    ...(isCounted && { instances: new Set(comparisons.map(subjectIdOf)).size }),
    ...(authors.length > 1 && { authors }),
  };
}

/** All lists are sorted oldest first. */
export function matchProfiles(evidence: ProfileEvidence): ProfileMatches {
  const matches = matchWaves(evidence);
  const result: ProfileMatches = { edits: new Map(), origins: new Map(), contested: new Set() };
  for (const event of evidence.events) {
    const edit = editOfProfile(event, matches, evidence.checks);
    if (edit !== undefined) result.edits.set(event, edit);
  }
  for (const match of matches) {
    const isContested = new Set([...usersOf(match), ...match.users]).size > 1;
    for (const each of match.wave.comparisons) {
      if (match.origin !== undefined) result.origins.set(each, match.origin);
      if (isContested) result.contested.add(each);
    }
  }
  return result;
}
