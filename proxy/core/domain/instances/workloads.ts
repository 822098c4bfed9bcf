/** Sums up what became of the instances that a member ran when its outage began. */

import type { Outage } from '#core/wire/disruption.ts';
import type { Since } from '#core/wire/snapshot.ts';
import { isDaemonOnly } from '../disruptions/outage.ts';
import { downtimeParams } from './downtime.ts';
import type { InstanceProblemEnd, Workload } from './instance-evidence.ts';
import { UNAWAITED, WATCHED, listParams, namesIn, omittedParams, oneEach } from './instance-lists.ts';
import { qualifiedName } from './instance-name.ts';
import { type InstanceRecord, outcomeOf } from './interruption.ts';

/** Mildest first. The record of a member's workload lists its instances under these names. */
export const OUTCOMES = ['keptRunning', 'restarted', 'failed', 'healed', 'removed'] as const;

const LISTS = [...OUTCOMES, 'pending'] as const;
export type OutageResult = (typeof LISTS)[number] | 'stopped';

export function resultOf({ state }: InstanceRecord): OutageResult {
  switch (state.is) {
    case 'due':
    case 'excused':
      return 'pending';
    case 'down':
    case 'unreadable':
      return 'failed';
    case 'idle': {
      const outcome = outcomeOf(state.reason);
      return outcome === 'removed' || outcome === 'stopped' ? outcome : 'failed';
    }
    case 'running':
      return state.result;
  }
}

const byTime = (a: Since, b: Since): number => a.atMs - b.atMs;

const startsOf = (records: readonly InstanceRecord[]): Since[] =>
  records.flatMap(({ state }) => (state.is === 'running' ? state.since : [])).toSorted(byTime);

function endOf(results: ReadonlyMap<OutageResult, unknown>, at: Since | undefined): InstanceProblemEnd {
  if (results.has('failed')) return { outcome: 'superseded' };
  if (
    results.has('restarted') ||
    results.has('keptRunning') ||
    (results.has('healed') && !results.has('removed'))
  )
    return { outcome: 'recovered', ...(at && { at }) };
  return { outcome: results.has('removed') ? 'removed' : 'stopped' };
}

/** `all` are the records that are attributed to outages of one member. Only the latest outage counts. */
export function workloadOf(
  all: readonly InstanceRecord[],
  outage: Outage | undefined,
  {
    isStateUnknown,
    isLocal,
    awaitsStop,
    isWatched,
    queuedBehind,
    unawaited,
  }: Record<
    'isStateUnknown' | 'isLocal' | 'awaitsStop' | 'isWatched',
    (record: InstanceRecord) => boolean
  > & {
    /** The member's other interrupted instances, which need not come back. */
    unawaited: readonly InstanceRecord[];
    queuedBehind(pending: readonly InstanceRecord[]): string | undefined;
  },
): Workload | undefined {
  const outageAtMs = ({ by }: InstanceRecord): number => (by?.kind === 'outage' ? by.outageAtMs : 0);
  const latestMs = all.reduce((atMs, each) => Math.max(atMs, outageAtMs(each)), 0);
  const records = all.filter((each) => outageAtMs(each) === latestMs || resultOf(each) === 'pending');
  const [since] = records.flatMap(({ by }) => (by?.kind === 'outage' ? by.since : [])).toSorted(byTime);
  if (since === undefined) return undefined;
  const stopping = new Set(records.filter((each) => resultOf(each) === 'pending' && awaitsStop(each)));
  const results = Map.groupBy(
    records.filter((each) => !stopping.has(each)),
    resultOf,
  );
  const lost = records.flatMap(({ by }) => (by?.kind === 'outage' && by.downSince ? by : []));
  // The workload then spans several outages, of which an instance may have survived only the last.
  if (lost.length > 0) results.delete('keptRunning');
  const params: Workload['params'] = {
    unknownCount: results.get('pending')?.filter(isStateUnknown).length ?? 0,
    hostRebooted:
      lost.some(({ bootAtMs }) => bootAtMs !== undefined) ||
      (outage?.rebooted ?? (results.has('keptRunning') ? false : null)),
  };
  const watched = new Set(records.filter(isWatched).map(qualifiedName));
  for (const list of LISTS)
    Object.assign(params, listParams(list, results.get(list)?.map(qualifiedName) ?? [], watched));
  if (stopping.size > 0)
    Object.assign(params, listParams('stopping', [...stopping].map(qualifiedName), watched));
  const listed = [...LISTS, 'stopping'].flatMap((list) => namesIn({ params }, list));
  if (watched.size > 0) params[WATCHED] = listed.filter((name) => watched.has(name)).toSorted();
  // The count outlasts the wait, so that the resolution can account for every instance of the alert.
  const others = unawaited.filter(
    (each) => resultOf(each) === 'pending' || (!results.has('pending') && outageAtMs(each) === latestMs),
  );
  Object.assign(params, omittedParams(UNAWAITED, oneEach(others)));
  for (const list of ['restarted', 'healed'] as const) {
    const [first, ...later] = startsOf(results.get(list) ?? []).map(({ atMs }) =>
      Math.max(0, atMs - since.atMs),
    );
    Object.assign(params, downtimeParams(list, results.get(list) ?? []));
    if (first !== undefined) params[`${list}AfterMs`] = later.at(-1) ?? first;
    if (first !== undefined && later.length > 0) params[`${list}FirstAfterMs`] = first;
  }
  const targets = new Map(
    results
      .get('healed')
      ?.map((each) => [qualifiedName(each), each.state.is === 'running' ? each.state.on : '']),
  );
  if (targets.size > 0)
    Object.assign(params, listParams('healedTo', [...new Set(targets.values())]), {
      healedOn: namesIn({ params }, 'healed').map((name) => targets.get(name) ?? ''),
    });
  if (isDaemonOnly(outage) && records.every(({ evidence }) => evidence.stop === undefined))
    params.isDaemonOnly = true;
  if (lost.length > 0) params.wereShutDown = lost.every(({ isShutdown }) => isShutdown);
  if (results.get('pending')?.every(isLocal)) params.arePendingLocal = true;
  const delaying = results.has('pending') && queuedBehind(results.get('pending') ?? []);
  if (delaying) params.queuedBehind = delaying;
  if (stopping.size > 0) return { since, params };
  return { since, params, ...(!results.has('pending') && { end: endOf(results, startsOf(records).at(-1)) }) };
}
