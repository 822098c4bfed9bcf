import { MAX_OPERATIONS } from '#core/domain/activity/limits.ts';
import { OPERATION_LISTED_MS } from '#core/domain/server-timings.ts';
import { type Result, ok } from '#core/util/result.ts';
import { memberOfLane, VIEW_KINDS, instanceKind } from '../facts.ts';
import type { Fact, HistoryStore, RecordedRange, StoreFailure } from '../store.ts';

/**
 * The stored state from which recording resumes, or null if the cluster has no history.
 * `laterTimes` has the starts of the `watch` records after `last.atMs`, which exist if the clock was ahead.
 * `ended` has the IDs of recently finished operations and actions that may still be listed.
 */
export type ResumeState = {
  last: RecordedRange;
  laterTimes: number[];
  facts: Fact[];
  ended: string[];
} | null;

const KINDS = [
  ...VIEW_KINDS,
  'server',
  'hardware',
  'lane',
  'instance-state',
  'addresses',
  'volume',
  'placement',
  'shutdown',
];

/** Whether recording ended without a shutdown. Only a process that runs in the cluster records one. */
export const wasKilled = (state: ResumeState): boolean =>
  state !== null && !state.facts.some(({ kind, fromMs }) => kind === 'shutdown' && fromMs >= state.last.atMs);

export async function readResumeState(
  store: Pick<HistoryStore, 'last' | 'at' | 'over' | 'occurrences'>,
  cluster: string,
): Promise<Result<ResumeState, StoreFailure>> {
  const last = await store.last(cluster);
  if (!last.ok) return last;
  if (last.value === null) return ok(null);
  const { atMs } = last.value;
  const facts = await store.at(cluster, KINDS, atMs);
  if (!facts.ok) return facts;
  const members = facts.value.flatMap(({ kind, name }) =>
    kind === 'lane' ? (memberOfLane(name) ?? []) : [],
  );
  const instances = await store.at(cluster, members.map(instanceKind), atMs);
  if (!instances.ok) return instances;
  const ahead = await store.over(cluster, ['watch'], atMs, Number.MAX_SAFE_INTEGER);
  if (!ahead.ok) return ahead;
  const laterTimes = ahead.value.map(({ fromMs }) => fromMs).filter((fromMs) => fromMs > atMs);
  const recent = { fromMs: atMs - OPERATION_LISTED_MS, toMs: Number.MAX_SAFE_INTEGER };
  const ends = await store.occurrences({ cluster, ...recent, kinds: ['operation'], limit: MAX_OPERATIONS });
  if (!ends.ok) return ends;
  const actions = await store.occurrences({ cluster, ...recent, kinds: ['action'], limit: MAX_OPERATIONS });
  if (!actions.ok) return actions;
  const ended = [...ends.value.items, ...actions.value.items].flatMap((each) =>
    each.kind === 'operation' ? each.operation.id : each.kind === 'action' ? each.action.id : [],
  );
  return ok({ last: last.value, laterTimes, facts: [...facts.value, ...instances.value], ended });
}
