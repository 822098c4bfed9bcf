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
import type { ProfileEvidence } from './profile-evidence.ts';
import { type Wave, concerns, hasSameProfiles } from './waves.ts';

/** The times of the first and the last echo. `isFinished` is false unless they show that all members are done. */
type Period = { fromMs: number; toMs: number; isFinished: boolean };

/**
 * A PUT reaches the instances of all members, and a PATCH those of one member. Any other counts mean that a member has
 * yet to apply a PUT.
 */
function isBalanced(instances: readonly Comparison[], counts: ReadonlyMap<string, number>): boolean {
  const countOf = (instance: Comparison): number => counts.get(subjectIdOf(instance)) ?? 0;
  const least = instances.reduce((min, each) => Math.min(min, countOf(each)), Infinity);
  const ahead = instances.find((each) => countOf(each) > least);
  return (
    ahead === undefined ||
    instances.every((each) => countOf(each) === (each.location === ahead.location ? countOf(ahead) : least))
  );
}

/** `echoes` are sorted oldest first. An `ambiguous` one can also be the event of the instance's own edit. */
function periodsOf(
  instances: readonly Comparison[],
  echoes: readonly EditRecord[],
  ambiguous: ReadonlySet<EditRecord>,
): Period[] {
  const periods: Period[] = [];
  let open: { first: EditRecord; counts: Map<string, number>; isCountable: boolean } | null = null;
  for (const [index, echo] of echoes.entries()) {
    const [id, next] = [subjectIdOf(echo), echoes[index + 1]];
    open ??= { first: echo, counts: new Map(), isCountable: true };
    open.counts.set(id, (open.counts.get(id) ?? 0) + 1);
    const followsGap = echo.evidence.listeningSinceMs !== open.first.evidence.listeningSinceMs;
    if (followsGap || ambiguous.has(echo)) open.isCountable = false;
    const pauseMs = next === undefined ? Infinity : timeOf(next) - timeOf(echo);
    if (pauseMs <= EVENT_LAG_MS) continue;
    const hasEnded = open.isCountable && isBalanced(instances, open.counts);
    if (!hasEnded && pauseMs <= PROFILE_EDIT_MS) continue;
    periods.push({ fromMs: timeOf(open.first), toMs: timeOf(echo), isFinished: hasEnded });
    open = null;
  }
  return periods;
}

/** Returns the periods that overlap the save of `wave`. */
function periodsAround(wave: Wave, offline: readonly string[], evidence: ProfileEvidence): Period[] {
  const [first] = wave.comparisons;
  const own = evidence.possibleEchoes.filter(
    ({ instance }) => hasSameProfiles(instance, first) && !offline.includes(instance.location ?? ''),
  );
  const instances = own.map(({ instance }) => instance);
  const hasSeveralMembers = instances.some(({ location }) => location !== first.location);
  const matched = new Set([...evidence.echoOf.values()].filter((echo) => userOf(echo) === ''));
  const ambiguous = own.flatMap(({ doubtful }) => [...doubtful].filter((each) => !matched.has(each)));
  const echoes = own.flatMap(({ events }) => events).toSorted(byTime);
  // An edit whose echoes were missed can still be under way.
  const missed = evidence.inherited.filter(
    (each) =>
      each.evidence.listeningSinceMs === undefined &&
      hasSameProfiles(each, first) &&
      timeOf(each) <= wave.readAtMs,
  );
  return [
    ...periodsOf(instances, echoes, new Set(hasSeveralMembers ? ambiguous : [])),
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
    // A PATCH sends its event before it saves, which can be before the socket opened.
    const missesStart = fromMs - EVENT_LAG_MS < listeningSinceMs && listeningSinceMs <= endMs;
    const missesEnd = !isFinished && !wasDelivered(first, endMs, evidence.checks);
    if (missesStart || missesEnd) return true;
    const during = evidence.events.filter(
      (each) =>
        concerns(each, wave) && fromMs - EVENT_LAG_MS <= timeOf(each) && timeOf(each) <= endMs + EVENT_LAG_MS,
    );
    return endMs - fromMs > EVENT_LAG_MS && new Set([...during, ...claims.events].map(userOf)).size > 1;
  });
}
