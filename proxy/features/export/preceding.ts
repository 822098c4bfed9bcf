/** Finds the action, operation or change that directly preceded a failure and concerned the same subject. */
import { describeAction } from '../../domain/activity/action.ts';
import { describeChange } from '../../domain/activity/change.ts';
import { HOUR_MS, MINUTE_MS } from '../../domain/time.ts';
import type { HistoryReader } from '../../history/history.ts';
import { unwrap } from '../../history/read/store-reads.ts';
import type { ChangeKind } from '../../wire/change.ts';
import type { Occurrence } from '../../wire/occurrence.ts';
import { qualifiedName } from '../../domain/instances/instance-name.ts';
import type { ProblemSubject } from '../../wire/incident.ts';
import type { ProblemRecord } from '../../wire/problem.ts';

/** `text` is a clause such as `ana evacuated node-3`. */
export type Preceding = { atMs: number; text: string };

const WINDOW_MS = 2 * MINUTE_MS;
const LIMIT = 1000;
const FAILED = 400;
const COLLECTIONS: Readonly<Record<ProblemSubject['kind'], string>> = {
  cluster: 'cluster',
  member: 'cluster/members',
  pool: 'storage-pools',
  network: 'networks',
  instance: 'instances',
};
const DELIBERATE_CHANGES: readonly ChangeKind[] = [
  'config',
  'version',
  'url',
  'certificate',
  'member-removed',
];

/** Prefers an operator's action, because it accounts for the operations and changes that it caused. */
export async function readPreceding(
  past: Pick<HistoryReader, 'changes' | 'occurrences'>,
  { since: { atMs }, subject }: ProblemRecord,
): Promise<Preceding | null> {
  const { kind, member } = subject;
  const query = { fromMs: atMs - WINDOW_MS, limit: LIMIT };
  const isRelated = (each: { member: string | null }): boolean =>
    each.member === null || each.member === member;
  // Actions and operations are stored when they end, which can be after the failure.
  const [actions, operations, changes] = await Promise.all([
    unwrap(past.occurrences({ ...query, toMs: atMs + HOUR_MS, kinds: ['action'] })),
    unwrap(
      past.occurrences({
        ...query,
        toMs: atMs + WINDOW_MS,
        kinds: ['operation'],
        member: member ?? undefined,
      }),
    ),
    unwrap(past.changes({ ...query, toMs: atMs, kinds: DELIBERATE_CHANGES })),
  ]);
  const latest = (candidates: Preceding[]): Preceding | undefined =>
    candidates.filter((each) => each.atMs <= atMs).toSorted((a, b) => b.atMs - a.atMs)[0];
  const changed = (kind === 'member' || kind === 'cluster' ? changes.items : [])
    .filter(isRelated)
    .map((change) => ({
      atMs: change.atMs,
      text: `${change.member ?? 'the cluster'} changed (${describeChange(change)})`,
    }));
  return (
    latest(actions.items.filter(isRelated).flatMap((each) => fromAction(each, subject))) ??
    latest([
      ...operations.items.filter(isRelated).flatMap((each) => fromOperation(each, subject, atMs)),
      ...changed,
    ]) ??
    null
  );
}

function fromAction(event: Occurrence, subject: ProblemSubject): Preceding[] {
  if (event.kind !== 'action') return [];
  const { action } = event;
  const { name, member } = subject;
  if (name === null || ![member, name, qualifiedName({ ...subject, name })].includes(action.what)) return [];
  const text = describeAction({ ...action, by: action.by ?? 'an operator', instances: null });
  return [{ atMs: action.startedAtMs, text }];
}

function fromOperation(event: Occurrence, subject: ProblemSubject, atMs: number): Preceding[] {
  if (event.kind !== 'operation') return [];
  const { description, status_code, createdAtMs, subjects } = event.operation;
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
