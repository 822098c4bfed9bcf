/** Finds the action, operation or change that directly preceded a failure, concerned the same subject and could have caused it. */

import { describeAction } from '#core/domain/activity/action.ts';
import { describeChange } from '#core/domain/activity/change.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isMemberOutage } from '#core/domain/problems/record.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { ChangeKind } from '#core/wire/change.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';

/** `text` is a clause such as `ana evacuated node-3`. */
type Preceding = { atMs: number; text: string };

export const SHORTLY_BEFORE_MS = 2 * MINUTE_MS;
const LIMIT = 1000;
const FAILED = 400;
const COLLECTIONS: Readonly<Record<ProblemSubject['kind'], string>> = {
  cluster: 'cluster',
  member: 'cluster/members',
  pool: 'storage-pools',
  network: 'networks',
  instance: 'instances',
};
/** These restart the daemon, or change how it is reached. */
const DISRUPTIVE_CHANGES: readonly ChangeKind[] = ['version', 'url', 'certificate'];
/** The actions that can cause an outage. Starts, edits and acknowledgments are excluded. */
const DISRUPTIVE_VERBS: ReadonlySet<string> = new Set([
  'evacuate',
  'restore',
  'remove',
  'stop',
  'restart',
  'freeze',
  'move',
]);
const DISRUPTIVE_OPERATION =
  /^(?:Evacuating|Restoring|Removing|Stopping|Restarting|Freezing|Rebuilding|Moving|(?:Live[- ]m|M)igrating) /;

/** Prefers an operator's action, because it accounts for the operations and changes that it caused. */
export async function readPreceding(
  past: Pick<HistoryReader, 'changes' | 'occurrences'>,
  problem: ProblemRecord,
): Promise<string | null> {
  const {
    since: { atMs },
    subject,
  } = problem;
  // Nothing of this fills a pool or lets a certificate expire.
  if (!isMemberOutage(problem) && subject.kind !== 'instance' && problem.code !== 'evacuation-incomplete')
    return null;
  const { kind, member } = subject;
  const query = { fromMs: atMs - SHORTLY_BEFORE_MS, limit: LIMIT };
  const isRelated = (each: { member: string | null }): boolean =>
    each.member === null || each.member === member;
  // Actions and operations are stored when they end, which can be after the failure.
  const [actions, operations, changes] = await Promise.all([
    unwrap(past.occurrences({ ...query, toMs: atMs + HOUR_MS, kinds: ['action'] })),
    unwrap(
      past.occurrences({
        ...query,
        toMs: atMs + SHORTLY_BEFORE_MS,
        kinds: ['operation'],
        member: member ?? undefined,
      }),
    ),
    unwrap(past.changes({ ...query, toMs: atMs, kinds: DISRUPTIVE_CHANGES })),
  ]);
  const latest = (candidates: Preceding[]): Preceding | undefined =>
    candidates.filter((each) => each.atMs <= atMs).toSorted((a, b) => b.atMs - a.atMs)[0];
  const changed = (kind === 'member' ? changes.items : [])
    .filter((change) => change.member === member)
    .map((change) => ({
      atMs: change.atMs,
      text: `${member} changed (${describeChange(change)})`,
    }));
  const found =
    latest(actions.items.filter(isRelated).flatMap((each) => fromAction(each, problem))) ??
    latest([
      ...operations.items.filter(isRelated).flatMap((each) => fromOperation(each, subject, atMs)),
      ...changed,
    ]);
  return found?.text ?? null;
}

function fromAction(event: Occurrence, { subject, params }: ProblemRecord): Preceding[] {
  if (event.kind !== 'action') return [];
  const { action } = event;
  // Work on a member concerns an instance only if the instance's problem is attributed to it.
  const names = [qualifiedName({ ...subject, name: subject.name ?? '' }), params.causeMember];
  if (!DISRUPTIVE_VERBS.has(action.verb) || !names.includes(action.what)) return [];
  const text = describeAction({ ...action, by: action.by ?? 'an operator', instances: null });
  return [{ atMs: action.startedAtMs, text }];
}

function fromOperation(event: Occurrence, subject: ProblemSubject, atMs: number): Preceding[] {
  if (event.kind !== 'operation') return [];
  const { description, status_code, createdAtMs, subjects } = event.operation;
  if (!DISRUPTIVE_OPERATION.test(description)) return [];
  const hasFailed = status_code === FAILED && event.atMs <= atMs;
  // A member runs operations all the time. Only one on the failed subject itself says anything about it.
  if (!subjects.includes(`/1.0/${COLLECTIONS[subject.kind]}/${encodeURIComponent(subject.name ?? '')}`))
    return [];
  const name = `the operation "${description}"`;
  const where = event.member === null ? '' : ` on ${event.member}`;
  if (event.atMs <= atMs)
    return [{ atMs: event.atMs, text: `${name} ${hasFailed ? 'failed' : 'ended'}${where}` }];
  return createdAtMs === null || createdAtMs < atMs - HOUR_MS
    ? []
    : [{ atMs: createdAtMs, text: `${name} started${where}` }];
}
