/**
 * Matches the events of one instance with its comparisons. An event is either that of the instance's own edit, or an
 * echo: the edit of a profile sends one for each of its instances.
 */

import type { Edit } from '#core/wire/event.ts';
import { EVENT_LAG_MS, INSTANCE_RESTORED, usesProfile } from './edit-events.ts';
import {
  type Comparison,
  type EditRecord,
  MERGED,
  canJoin,
  hasDifferences,
  isNear,
  userOf,
} from './evidence.ts';

export type InstanceMatches = {
  /** The events of the edits that made the instance's own differences, oldest first. */
  authors: Map<Comparison, EditRecord[]>;
  /** The echo of the edit that made the inherited differences. */
  echoes: Map<Comparison, EditRecord>;
  /** Every event that can be such an echo. A reading can cover several edits of a profile. */
  unexplained: { events: EditRecord[]; doubtful: Set<EditRecord> };
  /** The events that are known to have no differences of their own. */
  withoutEffect: Map<EditRecord, Edit>;
};

/** All lists are sorted oldest first. `own` and `inherited` are the comparisons with such differences. */
type History = {
  events: readonly EditRecord[];
  comparisons: readonly Comparison[];
  own: readonly Comparison[];
  inherited: readonly Comparison[];
  /** Returns the users who edited one of the instance's profiles at about that time. */
  profileUsersAt(comparison: Comparison): string[];
};

const EMPTY_ECHO: Edit = { differences: [], inherited: true };

const isBetweenReadings = (event: EditRecord, comparison: Comparison): boolean =>
  comparison.sinceMs < event.evidence.atMs && event.evidence.atMs <= comparison.evidence.atMs;

/** A reading can overtake the event of an edit that has just been saved. */
const isJustAfter = ({ evidence: { atMs } }: EditRecord, comparison: Comparison): boolean =>
  comparison.evidence.atMs < atMs && atMs - comparison.atMs <= EVENT_LAG_MS;

const isAfter = (event: EditRecord, comparison: Comparison): boolean =>
  comparison.evidence.atMs < event.evidence.atMs && isNear(event, comparison);

const comparisonShowing = (event: EditRecord, comparisons: readonly Comparison[]): Comparison | undefined =>
  comparisons.find((each) => isBetweenReadings(event, each)) ??
  comparisons.findLast((each) => isJustAfter(event, each));

const hasUser = (event: EditRecord): boolean => userOf(event) !== '';

/** An echo names no user, except on the member that received the command. There it names the profile's author. */
function chooseEcho(
  comparison: Comparison,
  events: readonly EditRecord[],
  { own, profileUsersAt }: History,
): EditRecord | undefined {
  const candidates = events.filter((each) => each.action !== INSTANCE_RESTORED && canJoin(each, comparison));
  const users = profileUsersAt(comparison);
  const isByProfileUser = (event: EditRecord): boolean => users.includes(userOf(event));
  const spare = candidates.filter((event) => {
    const showing = comparisonShowing(event, own);
    return showing === undefined || !canJoin(event, showing);
  });
  // A user who has edited both the instance and its profile has sent two events.
  const repeated = new Set(candidates.map(userOf)).size === 1 ? candidates.slice(1) : [];
  return (
    candidates.find((each) => !hasUser(each)) ??
    spare.find(isByProfileUser) ??
    spare.find((each) => comparisonShowing(each, [comparison])) ??
    repeated.find(isByProfileUser)
  );
}

function takeEcho(
  echoes: InstanceMatches['echoes'],
  comparison: Comparison,
  candidates: readonly EditRecord[],
  history: History,
): void {
  const taken = new Set(echoes.values());
  const free = candidates.filter((each) => !taken.has(each));
  const echo = chooseEcho(comparison, free, history);
  if (echo !== undefined) echoes.set(comparison, echo);
}

/** Returns the echoes that were sent between the readings of their comparisons, or just after. */
export function promptEchoesOf(history: History): InstanceMatches['echoes'] {
  const { events, inherited } = history;
  const echoes: InstanceMatches['echoes'] = new Map();
  for (const each of inherited) {
    const shown = events.filter((event) => comparisonShowing(event, inherited) === each);
    takeEcho(echoes, each, shown, history);
  }
  return echoes;
}

/** With many instances, a list shows the new values long before the server has applied them to the last one. */
function matchEchoes(history: History, patched: ReadonlySet<Comparison>): InstanceMatches['echoes'] {
  const { events, own, inherited } = history;
  const echoes = promptEchoesOf(history);
  for (const each of inherited.filter((comparison) => !echoes.has(comparison) && !patched.has(comparison))) {
    const later = events.filter(({ evidence }) => evidence.atMs > each.sinceMs);
    const firsts = later.filter(
      (event, index) => index === 0 || event === later.find((other) => !hasUser(other)),
    );
    const late = firsts.filter(
      (event) => isAfter(event, each) && comparisonShowing(event, own) === undefined,
    );
    takeEcho(echoes, each, late, history);
  }
  return echoes;
}

function matchAuthors(
  { events, own, inherited, profileUsersAt }: History,
  echoes: InstanceMatches['echoes'],
): Pick<InstanceMatches, 'authors' | 'withoutEffect'> {
  const [authors, withoutEffect]: [InstanceMatches['authors'], InstanceMatches['withoutEffect']] = [
    new Map(),
    new Map(),
  ];
  const showing = Map.groupBy(events, (event) => comparisonShowing(event, own));
  const [taken, withoutEcho] = [new Set(echoes.values()), inherited.filter((each) => !echoes.has(each))];
  const candidatesOf = (comparison: Comparison): EditRecord[] =>
    (showing.get(comparison) ?? []).filter((each) => !taken.has(each));
  for (const [index, comparison] of own.entries()) {
    const [candidates, previous, present = []] = [
      candidatesOf(comparison),
      own[index - 1],
      showing.get(comparison),
    ];
    const users = profileUsersAt(comparison);
    const hasSeveralUsers = new Set(present.filter(hasUser).map(userOf)).size > 1;
    const mayBeEcho = (event: EditRecord): boolean =>
      comparisonShowing(event, withoutEcho) !== undefined ||
      (hasSeveralUsers &&
        (users.includes(userOf(event)) || comparisonShowing(event, inherited) !== undefined));
    const mayBeLate = (event: EditRecord): boolean =>
      previous !== undefined && candidatesOf(previous).length === 0 && isJustAfter(event, previous);
    const isClear =
      candidates.every((each) => canJoin(each, comparison) && !mayBeLate(each)) && !present.some(mayBeEcho);
    if (candidates.length === 0 || !isClear) continue;
    // An instance that overrides the profile's keys gets an echo too.
    const expectsEcho = users.length > 0 || withoutEcho.some((each) => isNear(each, comparison));
    const edits = expectsEcho && candidates.some(hasUser) ? candidates.filter(hasUser) : candidates;
    authors.set(comparison, edits);
    for (const each of candidates) if (!edits.includes(each)) withoutEffect.set(each, EMPTY_ECHO);
  }
  return { authors, withoutEffect };
}

/** All lists are sorted oldest first. `profileEvents` are those of every profile. */
export function historyOf(
  events: readonly EditRecord[],
  comparisons: readonly Comparison[],
  profileEvents: readonly EditRecord[],
): History {
  return {
    events,
    comparisons,
    own: comparisons.filter((each) => hasDifferences(each) && !each.edit?.inherited),
    inherited: comparisons.filter(({ edit }) => edit?.inherited),
    profileUsersAt(comparison) {
      const { project, evidence } = comparison;
      const instance = { project: project ?? 'default', profiles: evidence.profiles ?? [] };
      return profileEvents
        .filter((each) => usesProfile(instance, each) && isNear(each, comparison))
        .map(userOf);
    },
  };
}

/** The differences in `patched` get no echo. */
export function matchInstance(history: History, patched: ReadonlySet<Comparison>): InstanceMatches {
  const { events, comparisons } = history;
  const echoes = matchEchoes(history, patched);
  const { authors, withoutEffect } = matchAuthors(history, echoes);
  const taken = new Set(echoes.values());
  for (const event of events) {
    if (taken.has(event) || comparisonShowing(event, history.own) !== undefined) continue;
    const next = comparisons.find((each) => isBetweenReadings(event, each));
    // A slow server can have saved the edit long before it sent the event.
    const mayBeLate = history.own.some((each) => !authors.has(each) && isAfter(event, each));
    if (next === undefined || mayBeLate) continue;
    const users = history.profileUsersAt(next);
    const isEcho = users.length > 0 && (!hasUser(event) || users.includes(userOf(event)));
    const sharesReading = comparisonShowing(event, history.inherited) !== undefined;
    // Even without an author, the inherited differences stand for their echo.
    if (isEcho && sharesReading) withoutEffect.set(event, MERGED);
    else if (canJoin(event, next)) withoutEffect.set(event, isEcho ? EMPTY_ECHO : { differences: [] });
  }
  // Of several events by a user who has also edited a profile, any can be an echo.
  const ownEvents = new Set(
    [...authors].flatMap(([comparison, shared]) =>
      shared.filter(
        (each) => shared.length === 1 || !history.profileUsersAt(comparison).includes(userOf(each)),
      ),
    ),
  );
  const rest = events.filter((each) => !ownEvents.has(each));
  const doubtful = new Set(rest.filter((each) => comparisonShowing(each, history.own) !== undefined));
  return { authors, echoes, unexplained: { events: rest, doubtful }, withoutEffect };
}
