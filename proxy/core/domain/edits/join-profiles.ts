/**
 * Matches the events of profiles with the differences that instances inherited. A PATCH sends its event just before it
 * saves. A PUT sends it once every member has applied the edit, or has rejected it.
 */

import type { Difference, Edit } from '#core/wire/event.ts';
import { EVENT_LAG_MS, usesProfile } from './edit-events.ts';
import {
  type Comparison,
  type EditRecord,
  canJoin,
  editOf,
  isNear,
  subjectIdOf,
  userOf,
} from './evidence.ts';

/** The same differences in instances with the same profiles, which one save can have made. */
type Wave = {
  comparisons: [Comparison, ...Comparison[]];
  /** The events that the members sent for these instances. */
  echoes: EditRecord[];
  /** The profile was saved after this time. */
  sinceMs: number;
  /** The earliest echo, or else the earliest reading that showed it. */
  shownAtMs: number;
  /** How many edits its readings can cover. Each edit sends one echo for every instance. */
  saves: number;
  /** The users that the echoes of these edits name. */
  users: Set<string>;
};

/** `possibleEchoes` has the events of each instance that no edit of its own explains. */
type Echoes = {
  echoOf: ReadonlyMap<Comparison, EditRecord>;
  possibleEchoes: ReadonlyMap<string, readonly EditRecord[]>;
};

export type ProfileMatches = {
  edits: Map<EditRecord, Edit>;
  /** The event of the profile whose edit made the differences. */
  origins: Map<Comparison, EditRecord>;
};

const earliest = (records: readonly EditRecord[]): number =>
  records.reduce((least, { evidence }) => Math.min(least, evidence.atMs), Infinity);

const latest = (records: readonly EditRecord[]): number =>
  records.reduce((most, { evidence }) => Math.max(most, evidence.atMs), -Infinity);

const concerns = (event: EditRecord, { comparisons }: Wave): boolean => {
  const [{ project, evidence }] = comparisons;
  const instance = { project: project ?? 'default', profiles: evidence.profiles ?? [] };
  return usesProfile(instance, event) && comparisons.some((each) => isNear(event, each));
};

/** Oldest first. One save changes all instances at once, so the bounds of their comparisons overlap. */
function wavesOf(inherited: readonly Comparison[], { echoOf, possibleEchoes }: Echoes): Wave[] {
  const alike = Map.groupBy(inherited, ({ edit, project, evidence }) =>
    JSON.stringify([edit?.differences, project, evidence.profiles, evidence.listeningSinceMs]),
  );
  const groups = [...alike.values()].flatMap((all) => {
    const found: Wave['comparisons'][] = [];
    const ids = new Set<string>();
    for (const each of all) {
      const open = found.at(-1);
      if (open && each.sinceMs < open[0].atMs && isNear(open[0], each) && !ids.has(subjectIdOf(each))) {
        open.push(each);
      } else {
        found.push([each]);
        ids.clear();
      }
      ids.add(subjectIdOf(each));
    }
    return found;
  });
  const waves = groups.map((comparisons): Wave => {
    const echoes = comparisons.flatMap((each) => echoOf.get(each) ?? []);
    const sinceMs = comparisons.reduce((most, each) => Math.max(most, each.sinceMs), 0);
    const isCovered = ({ evidence: { atMs } }: EditRecord): boolean =>
      sinceMs < atMs && atMs <= comparisons[0].atMs;
    const ids = new Set(comparisons.map(subjectIdOf));
    const covered = [...possibleEchoes].map(([id, list]) => ({ id, list: list.filter(isCovered) }));
    const saves = covered.reduce((most, { list }) => Math.max(most, list.length), 1);
    const related = covered.flatMap(({ id, list }) => (ids.has(id) || list.length > 1 ? list : []));
    const users = new Set([...echoes, ...related].map(userOf).filter(Boolean));
    return { comparisons, echoes, sinceMs, shownAtMs: earliest([...echoes, ...comparisons]), saves, users };
  });
  return waves.toSorted((a, b) => a.shownAtMs - b.shownAtMs);
}

/** Returns, for each wave, those just before it and just after it in any of its instances. */
function neighborsOf(waves: readonly Wave[]): Record<'before' | 'after', Map<Wave, Set<Wave>>> {
  const empty = (): Map<Wave, Set<Wave>> => new Map(waves.map((wave) => [wave, new Set()]));
  const [before, after, newest] = [empty(), empty(), new Map<string, Wave>()];
  for (const wave of waves)
    for (const id of wave.comparisons.map(subjectIdOf)) {
      const previous = newest.get(id);
      newest.set(id, wave);
      if (previous === undefined) continue;
      before.get(wave)?.add(previous);
      after.get(previous)?.add(wave);
    }
  return { before, after };
}

/** The event of a PATCH is just before the first echo, and that of a PUT is next to the last. */
function distanceOf({ evidence: { atMs } }: EditRecord, { echoes }: Wave): number {
  const [firstMs, lastMs] = [earliest(echoes), latest(echoes)];
  return atMs < firstMs ? firstMs - atMs : Math.abs(atMs - lastMs);
}

/** Returns the events that can have made a wave, nearest first. `next` are the waves that follow it. */
function candidatesOf(wave: Wave, events: readonly EditRecord[], next: readonly Wave[]): EditRecord[] {
  // Without an echo, the events of the edit are missing, and one that did arrive can be of a rejected edit.
  if (wave.echoes.length === 0 || wave.users.size > 1) return [];
  const all = events
    .filter((each) => concerns(each, wave) && canJoin(each, wave.comparisons[0]))
    .toSorted((a, b) => distanceOf(a, wave) - distanceOf(b, wave));
  if (wave.saves > 1) {
    const later = all.filter(({ evidence }) => evidence.atMs > wave.sinceMs - EVENT_LAG_MS);
    return later.length >= wave.saves ? later : [];
  }
  const possible = all.filter((each) => wave.users.size === 0 || wave.users.has(userOf(each)));
  const adjacent = possible.filter(
    (each) =>
      distanceOf(each, wave) <= EVENT_LAG_MS &&
      next.every((other) => distanceOf(each, other) > distanceOf(each, wave)),
  );
  if (adjacent.length > 0) return adjacent;
  // A slow member delays the event of a PUT, but also the echoes of a PATCH.
  const [fromMs, toMs] = [wave.sinceMs, Math.min(...next.map((each) => each.shownAtMs))];
  const inRange = possible.filter(
    ({ evidence: { atMs } }) => fromMs < atMs + EVENT_LAG_MS && atMs + EVENT_LAG_MS < toMs,
  );
  return latest(inRange) > wave.shownAtMs ? inRange : [];
}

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

/** All lists are sorted oldest first. `checks` say when all instances of a profile had been read. */
export function matchProfiles(
  events: readonly EditRecord[],
  inherited: readonly Comparison[],
  echoes: Echoes,
  checks: readonly Comparison[],
): ProfileMatches {
  const waves = wavesOf(inherited, echoes);
  const { before, after } = neighborsOf(waves);
  const originOf = new Map<Wave, EditRecord>();
  /** The events of a user whose edits of one profile share a reading. */
  const repeated = new Set<EditRecord>();
  for (const wave of waves) {
    const previous = [...(before.get(wave) ?? [])];
    // If the event of the previous edit is still due, the one that arrives now can be it, unless an echo names the user.
    const overlaps =
      wave.users.size === 0 &&
      previous.some((each) => !originOf.has(each) && isNear(wave.comparisons[0], each.comparisons[0]));
    const unused = events.filter((event) => previous.every((each) => originOf.get(each) !== event));
    const [nearest, ...others] = overlaps ? [] : candidatesOf(wave, unused, [...(after.get(wave) ?? [])]);
    if (nearest === undefined) continue;
    if (others.some((each) => userOf(each) !== userOf(nearest) || subjectIdOf(each) !== subjectIdOf(nearest)))
      continue;
    originOf.set(wave, nearest);
    for (const each of others) repeated.add(each);
  }

  const edits = new Map<EditRecord, Edit>();
  for (const event of events) {
    const own = waves.filter((wave) => originOf.get(wave) === event);
    const comparisons = own.flatMap((wave) => wave.comparisons);
    // The list that a PATCH prompts can be read before the save.
    const savedAtMs = own.length === 0 ? event.evidence.atMs : Math.min(...own.map((each) => each.shownAtMs));
    const isCounted =
      checks.some(
        (check) =>
          subjectIdOf(check) === subjectIdOf(event) &&
          canJoin(event, check) &&
          check.evidence.atMs >= savedAtMs,
      ) && waves.every((wave) => (originOf.has(wave) && wave.saves === 1) || !concerns(event, wave));
    const instances = new Set(comparisons.map(subjectIdOf)).size;
    if (own.length === 0 && repeated.has(event)) edits.set(event, { differences: [], merged: true });
    else if (isCounted) edits.set(event, { ...unionOf(comparisons), instances });
    else if (own.length > 0) edits.set(event, unionOf(comparisons));
  }
  const origins = [...originOf].flatMap(([wave, event]) =>
    wave.comparisons.map((each) => [each, event] as const),
  );
  return { edits, origins: new Map(origins) };
}
