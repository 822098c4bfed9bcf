/** Pairs the recorded starts and ends of pool, network and instance problems into periods. */
import type { Change } from '../wire/change.ts';
import type { ProblemPeriod } from '../wire/problem-period.ts';
import type { ClusterSnapshot, Since } from '../wire/snapshot.ts';
import {
  INSTANCE_PROBLEM_PHASES,
  RESOURCE_PHASES,
  instanceProblemChanges,
  resourceChanges,
} from './problem-changes.ts';
import { RESOURCE_LABELS } from './unavailable.ts';

/** `start` is null if the problem started before the first change. */
type Pair = { kind: ProblemPeriod['kind']; start: Change | null; end: Change | null };

const isEnd = ({ after }: Change): boolean =>
  after === INSTANCE_PROBLEM_PHASES.ended || after === RESOURCE_PHASES.ended;

/** An instance problem also ends when a different problem of the same instance starts. */
export function pairProblemChanges(changes: readonly (Change & { id?: number })[]): Pair[] {
  const pairs: Pair[] = [];
  const open = new Map<string, Pair>();
  const relevant = changes
    .filter(({ kind }) => kind === 'pool' || kind === 'network' || kind === 'instance-problem')
    .toSorted((a, b) => a.atMs - b.atMs || (a.id ?? 0) - (b.id ?? 0));
  for (const change of relevant) {
    const kind = change.kind === 'pool' || change.kind === 'network' ? change.kind : 'instance';
    // An instance keeps its problem when it moves, so its member is not part of the key.
    const key = JSON.stringify([kind, change.before, kind === 'instance' ? null : change.member]);
    const previous = open.get(key);
    if (previous?.start?.after === change.after) continue;
    if (previous !== undefined) previous.end = change;
    open.delete(key);
    if (!isEnd(change)) {
      const pair: Pair = { kind, start: change, end: null };
      pairs.push(pair);
      open.set(key, pair);
    } else if (previous === undefined) pairs.push({ kind, start: null, end: change });
  }
  return pairs;
}

const PAST_TENSE: ReadonlyMap<string | null, string> = new Map([
  [INSTANCE_PROBLEM_PHASES.error, 'was in Error'],
  [INSTANCE_PROBLEM_PHASES['restart-loop'], 'restarted in a loop'],
]);

function describe({ kind, start }: Pair, name: string, member: string | null): string {
  const where = member === null ? '' : ` on ${member}`;
  if (kind !== 'instance') return `${RESOURCE_LABELS[kind]} ${name} was unavailable${where}`;
  const phase = start?.after ?? null;
  if (phase === INSTANCE_PROBLEM_PHASES.stopped && start?.sinceMs !== null)
    return `Instance ${name}${where} stopped with no observed request`;
  return `Instance ${name}${where} ${PAST_TENSE.get(phase) ?? phase ?? 'had a problem'}`;
}

/** Returns the periods that overlap the range, oldest first. */
export function problemPeriods(changes: readonly Change[], fromMs: number, toMs: number): ProblemPeriod[] {
  return pairProblemChanges(changes).flatMap((pair): ProblemPeriod[] => {
    const { kind, start, end } = pair;
    const first = start ?? end;
    if (first === null || (start?.atMs ?? -Infinity) >= toMs || (end?.atMs ?? Infinity) < fromMs) return [];
    const name = first.before ?? '?';
    return [
      {
        kind,
        name,
        member: first.member,
        text: describe(pair, name, first.member),
        detail: first.note,
        fromMs: start?.atMs ?? null,
        witnessed: start?.sinceMs === null,
        toMs: end === null || end.atMs >= toMs ? null : end.atMs,
      },
    ];
  });
}

/** Returns how long the problem lasted within the range. `toMs` must not be in the future. */
export const durationWithin = (period: ProblemPeriod, fromMs: number, toMs: number): number =>
  Math.max(0, (period.toMs ?? toMs) - Math.max(period.fromMs ?? fromMs, fromMs));

/** Returns a phrase such as `from 03:12:04 to 03:19:00`, with the times formatted by `time`. */
export function formatPeriod(
  { fromMs, toMs, witnessed }: ProblemPeriod,
  time: (atMs: number) => string,
): string {
  if (fromMs === null) return toMs === null ? 'throughout this time range' : `until ${time(toMs)}`;
  const start = `${time(fromMs)}${witnessed ? '' : ' (or earlier)'}`;
  return toMs === null ? `since ${start}` : `from ${start} to ${time(toMs)}`;
}

/** Reconstructs the changes that started the problems that are open in a snapshot. */
export function openProblemChanges(snapshot: ClusterSnapshot): Change[] {
  const startedAt =
    ({ atMs, witnessed }: Since) =>
    (change: Omit<Change, 'atMs'>): Change => ({ ...change, atMs, sinceMs: witnessed ? null : atMs });
  const without = { ...snapshot, instanceProblems: [] };
  return [
    ...snapshot.members.flatMap((member) =>
      (member.unavailable ?? []).flatMap((resource) =>
        resourceChanges({ ...member, unavailable: [] }, { ...member, unavailable: [resource] }, null).map(
          startedAt(resource.since),
        ),
      ),
    ),
    ...(snapshot.instanceProblems ?? []).flatMap((problem) =>
      instanceProblemChanges(without, { ...snapshot, instanceProblems: [problem] }).map(
        startedAt(problem.since),
      ),
    ),
  ];
}
