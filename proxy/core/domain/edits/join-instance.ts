/**
 * Matches the events of one instance with its comparisons. An event is either that of the instance's own edit, or an
 * echo: the edit of a profile sends one for each of its instances.
 */

import type { Edit } from '#core/wire/event.ts';
import { bisect } from '../time-index.ts';
import { EVENT_LAG_MS, INSTANCE_RESTORED } from './edit-events.ts';
import {
  type Comparison,
  type EditRecord,
  MERGED,
  canJoin,
  hasDifferences,
  isNear,
  userOf,
} from './evidence.ts';

/** Returns the users who edited one of the instance's profiles at about that time. */
export type ProfileUsersAt = (comparison: Comparison) => ReadonlySet<string>;

type InstanceMatches = {
  /** The events of the edits that made the instance's own differences, oldest first. */
  authors: Map<Comparison, EditRecord[]>;
  /** The echo of the edit that made the inherited differences. */
  echoes: Map<Comparison, EditRecord>;
  /** The events that are known to have no differences of their own. */
  withoutEffect: Map<EditRecord, Edit>;
};

/** All lists are sorted oldest first. `own` and `inherited` are the comparisons with such differences. */
type History = {
  events: readonly EditRecord[];
  own: readonly Comparison[];
  inherited: readonly Comparison[];
  profileUsersAt: ProfileUsersAt;
};

const EMPTY_ECHO: Edit = { differences: [], inherited: true };

/** Returns the index of the first record that does not precede the event. */
const indexFrom = (event: EditRecord, records: readonly EditRecord[]): number =>
  bisect(records, ({ evidence }) => evidence.atMs >= event.evidence.atMs);

/** Returns the comparison between whose readings the event was sent. */
function comparisonAround(event: EditRecord, comparisons: readonly Comparison[]): Comparison | undefined {
  const next = comparisons[indexFrom(event, comparisons)];
  return next !== undefined && next.sinceMs < event.evidence.atMs ? next : undefined;
}

const comparisonBefore = (event: EditRecord, comparisons: readonly Comparison[]): Comparison | undefined =>
  comparisons[indexFrom(event, comparisons) - 1];

/** A reading can overtake the event of an edit that has just been saved. */
const isJustAfter = ({ evidence: { atMs } }: EditRecord, comparison: Comparison): boolean =>
  comparison.evidence.atMs < atMs && atMs - comparison.atMs <= EVENT_LAG_MS;

function comparisonShowing(event: EditRecord, comparisons: readonly Comparison[]): Comparison | undefined {
  const previous = comparisonBefore(event, comparisons);
  const overtaking = previous !== undefined && isJustAfter(event, previous) ? previous : undefined;
  return comparisonAround(event, comparisons) ?? overtaking;
}

const hasUser = (event: EditRecord): boolean => userOf(event) !== '';

/** An echo names no user, except on the member that received the command. There it names the profile's author. */
function chooseEcho(
  comparison: Comparison,
  events: readonly EditRecord[],
  { own, profileUsersAt }: History,
): EditRecord | undefined {
  const candidates = events.filter((each) => each.action !== INSTANCE_RESTORED && canJoin(each, comparison));
  const users = profileUsersAt(comparison);
  const isByProfileUser = (event: EditRecord): boolean => users.has(userOf(event));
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

function matchEchoes(history: History): InstanceMatches['echoes'] {
  const { events, own, inherited } = history;
  const echoes: InstanceMatches['echoes'] = new Map();
  const take = (candidates: ReadonlyMap<Comparison | undefined, EditRecord[]>): void => {
    for (const [comparison, sent] of candidates) {
      if (comparison === undefined || echoes.has(comparison)) continue;
      const echo = chooseEcho(comparison, sent, history);
      if (echo !== undefined) echoes.set(comparison, echo);
    }
  };
  take(Map.groupBy(events, (event) => comparisonShowing(event, inherited)));
  // With many instances, a list shows the new values long before the server has applied them to the last one.
  const taken = new Set(echoes.values());
  const late = events.filter((event) => !taken.has(event) && comparisonShowing(event, own) === undefined);
  take(Map.groupBy(late, (event) => comparisonBefore(event, inherited)));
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
      (hasSeveralUsers && (users.has(userOf(event)) || comparisonShowing(event, inherited) !== undefined));
    const mayBeLate = (event: EditRecord): boolean =>
      previous !== undefined && candidatesOf(previous).length === 0 && isJustAfter(event, previous);
    const isClear =
      candidates.every((each) => canJoin(each, comparison) && !mayBeLate(each)) && !present.some(mayBeEcho);
    if (candidates.length === 0 || !isClear) continue;
    // An instance that overrides the profile's keys gets an echo too.
    const after = indexFrom(comparison, withoutEcho);
    const neighbors = withoutEcho.slice(Math.max(0, after - 1), after + 1);
    const expectsEcho = users.size > 0 || neighbors.some((each) => isNear(each, comparison));
    const edits = expectsEcho && candidates.some(hasUser) ? candidates.filter(hasUser) : candidates;
    authors.set(comparison, edits);
    for (const each of candidates) if (!edits.includes(each)) withoutEffect.set(each, EMPTY_ECHO);
  }
  return { authors, withoutEffect };
}

/** Both lists are sorted oldest first. */
export function matchInstance(
  events: readonly EditRecord[],
  comparisons: readonly Comparison[],
  profileUsersAt: ProfileUsersAt,
): InstanceMatches {
  const own = comparisons.filter((each) => hasDifferences(each) && !each.edit?.inherited);
  const inherited = comparisons.filter(({ edit }) => edit?.inherited);
  const history = { events, own, inherited, profileUsersAt };
  const echoes = matchEchoes(history);
  const { authors, withoutEffect } = matchAuthors(history, echoes);
  const [taken, withoutAuthor] = [new Set(echoes.values()), own.filter((each) => !authors.has(each))];
  for (const event of events) {
    if (taken.has(event) || comparisonShowing(event, own) !== undefined) continue;
    const [next, unexplained] = [
      comparisonAround(event, comparisons),
      comparisonBefore(event, withoutAuthor),
    ];
    // A slow server can have saved the edit long before it sent the event.
    const mayBeLate = unexplained !== undefined && isNear(event, unexplained);
    if (next === undefined || mayBeLate) continue;
    const users = profileUsersAt(next);
    const isEcho = users.size > 0 && (!hasUser(event) || users.has(userOf(event)));
    const sharesReading = comparisonShowing(event, inherited) !== undefined;
    // Even without an author, the inherited differences stand for their echo.
    if (isEcho && sharesReading) withoutEffect.set(event, MERGED);
    else if (canJoin(event, next)) withoutEffect.set(event, isEcho ? EMPTY_ECHO : { differences: [] });
  }
  return { authors, echoes, withoutEffect };
}
