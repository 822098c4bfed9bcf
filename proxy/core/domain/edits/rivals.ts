/**
 * Finds out from the echoes for how long the members were applying a profile. A PUT sends its event only at the end, so
 * any event of that period can belong to a save at its start.
 */

import { EVENT_LAG_MS, PROFILE_EDIT_MS } from './edit-events.ts';
import {
  type Comparison,
  type EditRecord,
  byTime,
  subjectIdOf,
  timeOf,
  userOf,
  wasDelivered,
} from './evidence.ts';
import type { PossibleEchoes, ProfileEvidence } from './profile-evidence.ts';
import { type Wave, concerns, hasSameProfiles } from './waves.ts';

/** The times of the first and the last echo. `isFinished` is false unless they show that all members are done. */
type Period = { fromMs: number; toMs: number; isFinished: boolean };

/** The echoes of a period so far, by instance. Only the instances that had the profile at its start owe any. */
type Tally = { first: EditRecord; owing: Comparison[]; counts: Map<string, number>; isCountable: boolean };

const owingAt = (atMs: number, instances: readonly PossibleEchoes[]): Comparison[] =>
  instances
    .filter(({ instance, lastSeenMs }) => {
      const { profilesSinceMs } = instance.evidence;
      const isNewer = profilesSinceMs !== undefined && profilesSinceMs > atMs;
      return !isNewer && lastSeenMs >= atMs - EVENT_LAG_MS;
    })
    .map(({ instance }) => instance);

const countOf = ({ counts }: Tally, instance: Comparison): number => counts.get(subjectIdOf(instance)) ?? 0;

/**
 * A PUT reaches the instances of all members, and a PATCH those of one member. Any other counts mean that a member has
 * yet to apply a PUT.
 */
function isBalanced(tally: Tally): boolean {
  const least = tally.owing.reduce((min, each) => Math.min(min, countOf(tally, each)), Infinity);
  const ahead = tally.owing.find((each) => countOf(tally, each) > least);
  return (
    ahead === undefined ||
    tally.owing.every(
      (each) => countOf(tally, each) === (each.location === ahead.location ? countOf(tally, ahead) : least),
    )
  );
}

const coversMember = (tally: Tally): boolean =>
  [...Map.groupBy(tally.owing, ({ location }) => location).values()].some((own) =>
    own.every((each) => countOf(tally, each) > 0),
  );

type Echoes = {
  /** Oldest first. */
  all: readonly EditRecord[];
  /** These can also be the events of the instances' own edits. */
  ambiguous: ReadonlySet<EditRecord>;
  /** These belong to an inherited difference. */
  matched: ReadonlySet<EditRecord>;
};

function periodsOf(instances: readonly PossibleEchoes[], { all, ambiguous, matched }: Echoes): Period[] {
  const periods: Period[] = [];
  let open: Tally | null = null;
  let hasDifference = false;
  for (const [index, echo] of all.entries()) {
    const [id, next] = [subjectIdOf(echo), all[index + 1]];
    open ??= { first: echo, owing: owingAt(timeOf(echo), instances), counts: new Map(), isCountable: true };
    open.counts.set(id, (open.counts.get(id) ?? 0) + 1);
    hasDifference ||= matched.has(echo);
    const followsGap = echo.evidence.listeningSinceMs !== open.first.evidence.listeningSinceMs;
    if (followsGap || ambiguous.has(echo)) open.isCountable = false;
    const pauseMs = next === undefined ? Infinity : timeOf(next) - timeOf(echo);
    if (pauseMs <= EVENT_LAG_MS) continue;
    // An instance that is saved without a change sends the same event as an echo.
    const isStray = !hasDifference && !coversMember(open);
    const hasEnded = open.isCountable && (isStray || isBalanced(open));
    if (!hasEnded && pauseMs <= PROFILE_EDIT_MS) continue;
    periods.push({ fromMs: timeOf(open.first), toMs: timeOf(echo), isFinished: hasEnded });
    [open, hasDifference] = [null, false];
  }
  return periods;
}

/** Returns the periods that overlap the save of `wave`. */
function periodsAround(wave: Wave, offline: readonly string[], evidence: ProfileEvidence): Period[] {
  const [first] = wave.comparisons;
  const own = evidence.possibleEchoes.filter(
    ({ instance }) => hasSameProfiles(instance, first) && !offline.includes(instance.location ?? ''),
  );
  const hasSeveralMembers = own.some(({ instance }) => instance.location !== first.location);
  const matched = new Set(evidence.echoOf.values());
  const ambiguous = own.flatMap(({ doubtful }) =>
    [...doubtful].filter((each) => !matched.has(each) || userOf(each) !== ''),
  );
  const all = own.flatMap(({ events }) => events).toSorted(byTime);
  // An edit whose echoes were missed can still be under way.
  const missed = evidence.inherited.filter(
    (each) =>
      each.evidence.listeningSinceMs === undefined &&
      hasSameProfiles(each, first) &&
      timeOf(each) <= wave.readAtMs,
  );
  return [
    ...periodsOf(own, { all, ambiguous: new Set(hasSeveralMembers ? ambiguous : []), matched }),
    ...(hasSeveralMembers ? missed : []).map((each) => ({
      fromMs: timeOf(each),
      toMs: timeOf(each),
      isFinished: false,
    })),
  ].filter(
    ({ fromMs, toMs, isFinished }) =>
      fromMs <= first.atMs + EVENT_LAG_MS && toMs + (isFinished ? 0 : PROFILE_EDIT_MS) > wave.sinceMs,
  );
}

/** Whether a user without one of `claims.events` can have saved `wave`, even if that user's event never arrived. */
export function hasRival(
  wave: Wave,
  claims: { events: readonly EditRecord[]; saves: number },
  evidence: ProfileEvidence,
): boolean {
  const [first] = wave.comparisons;
  const { listeningSinceMs } = first.evidence;
  if (listeningSinceMs === undefined) return true;
  const doubtful = new Set(evidence.possibleEchoes.flatMap((each) => [...each.doubtful]));
  const isNamed = wave.echoes.some((echo) => userOf(echo) !== '' && !doubtful.has(echo));
  if (claims.saves === 1 && isNamed) return false;
  const offline = claims.events.flatMap((event) => event.evidence.offline ?? []);
  return periodsAround(wave, offline, evidence).some(({ fromMs, toMs, isFinished }) => {
    const endMs = Math.max(isFinished ? toMs : wave.readAtMs + PROFILE_EDIT_MS, ...claims.events.map(timeOf));
    // An event from before the earlier reading belongs to an edit that this reading already showed.
    const startMs = Math.max(fromMs, wave.sinceMs) - EVENT_LAG_MS;
    // A PATCH sends its event before it saves, which can be before the socket opened.
    const missesStart = startMs < listeningSinceMs && listeningSinceMs <= endMs;
    const missesEnd = !isFinished && !wasDelivered(first, endMs, evidence.checks);
    if (missesStart || missesEnd) return true;
    const during = evidence.events.filter(
      (each) => concerns(each, wave) && startMs < timeOf(each) && timeOf(each) <= endMs + EVENT_LAG_MS,
    );
    return endMs - fromMs > EVENT_LAG_MS && new Set([...during, ...claims.events].map(userOf)).size > 1;
  });
}
