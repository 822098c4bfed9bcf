/** Finds the action, operation or change that directly preceded a failure and concerned the same subject. */
import { describeAction } from '../../domain/action.ts';
import { describeChange } from '../../domain/change.ts';
import { HOUR_MS, MINUTE_MS } from '../../domain/time.ts';
import type { HistoryReader } from '../../history/history.ts';
import { unwrap } from '../../history/store-reads.ts';
import type { ChangeKind } from '../../wire/change.ts';
import type { Occurrence } from '../../wire/occurrence.ts';

/** `member` is null for a failure of the whole cluster. */
export type Onset = { atMs: number; member: string | null; instance?: string };

/** `text` is a clause such as `ana evacuated node-3`. */
export type Preceding = { atMs: number; text: string };

const WINDOW_MS = 2 * MINUTE_MS;
const LIMIT = 1000;
const FAILED = 400;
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
  onset: Onset,
): Promise<Preceding | null> {
  const { atMs, member, instance } = onset;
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
  const changed = (instance === undefined ? changes.items : []).filter(isRelated).map((change) => ({
    atMs: change.atMs,
    text: `${change.member ?? 'the cluster'} changed (${describeChange(change)})`,
  }));
  return (
    latest(actions.items.filter(isRelated).flatMap(fromAction)) ??
    latest([
      ...operations.items.filter(isRelated).flatMap((each) => fromOperation(each, onset)),
      ...changed,
    ]) ??
    null
  );
}

function fromAction(event: Occurrence): Preceding[] {
  if (event.kind !== 'action') return [];
  const { action } = event;
  const text = describeAction({ ...action, by: action.by ?? 'an operator', instances: null });
  return [{ atMs: action.startedAtMs, text }];
}

function fromOperation(event: Occurrence, { atMs, instance }: Onset): Preceding[] {
  if (event.kind !== 'operation') return [];
  const { description, status_code, createdAtMs, subjects, requestor } = event.operation;
  const hasFailed = status_code === FAILED && event.atMs <= atMs;
  // The server runs housekeeping tasks all the time. They have neither a subject nor a requestor.
  if (!hasFailed && subjects.length === 0 && requestor === null) return [];
  if (instance !== undefined && !subjects.includes(`/1.0/instances/${encodeURIComponent(instance)}`))
    return [];
  // An operation on an instance that had succeeded says nothing about a later failure of its member.
  const isRoutine = instance === undefined && subjects.some((path) => !path.startsWith('/1.0/cluster/'));
  if (isRoutine && !hasFailed && event.atMs <= atMs) return [];
  const name = `the operation "${description}"`;
  const where = event.member === null ? '' : ` on ${event.member}`;
  if (event.atMs <= atMs)
    return [{ atMs: event.atMs, text: `${name} ${hasFailed ? 'failed' : 'ended'}${where}` }];
  return createdAtMs === null || createdAtMs < atMs - HOUR_MS
    ? []
    : [{ atMs: createdAtMs, text: `${name} started${where}` }];
}
