/** Builds the status and location spans of one instance from its history records. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { InstanceSpan } from '#core/wire/instance-history.ts';
import type { Instance } from '#core/wire/instance.ts';
import { memberOfInstanceKind, memberOfLane } from '../facts.ts';
import type { Fact } from '../store.ts';
import { SlowPollsFact } from '../stored/cluster.ts';
import { InstanceFact } from '../stored/instance.ts';
import { MemberLane } from '../stored/lanes.ts';
import { type UnreadableRow, lazilyCompiled, readRow } from '../stored/read.ts';
import { type ObservedSpan, turningPointsOf, withConditions } from './span-conditions.ts';
import { type Interruption, type Period, doubtsOf, hostDowntimeOf } from './transitions.ts';

export type SpanInputs = {
  /** The instance's records on any member. */
  facts: readonly Fact[];
  readability: readonly Readability[];
  interruptions: readonly Interruption[];
  gaps: readonly DataGap[];
  fromMs: number;
  toMs: number;
  unreadable: UnreadableRow[];
};

const UNKNOWN = 'Unknown';

const CompiledInstance = lazilyCompiled(InstanceFact);
const CompiledPolls = lazilyCompiled(SlowPollsFact);

/** Whether the instances of a member could be read from `atMs` on. A null member stands for the whole list. */
export type Readability = { atMs: number; member: string | null; isReadable: boolean; hasLeft?: boolean };

/** Parses the `rings` records and the member lanes, which all instances share. */
export const readabilityOf = (facts: readonly Fact[], unreadable: UnreadableRow[]): Readability[] =>
  facts.flatMap((fact): Readability[] => {
    const atMs = fact.fromMs;
    if (fact.kind === 'rings') {
      const isReadable = readRow(CompiledPolls, fact, unreadable)?.instances.observed === 'fresh';
      return [{ atMs, member: null, isReadable }];
    }
    const member = fact.kind === 'lane' ? memberOfLane(fact.name) : null;
    if (member === null) return [];
    // The server reports the instances of an offline member as Error, whatever their state.
    const lane = fact.value === null ? undefined : readRow(MemberLane, fact, unreadable);
    const isReadable = lane?.status !== 'Offline' || lane.ours === 'answering';
    return [{ atMs, member, isReadable, hasLeft: fact.value === null || lane?.ours === 'absent' }];
  });

/** Returns the outage of the host, if it ended with the removal of the member and the instance. */
export function lossOf(
  { record: { by, state } }: Interruption,
  readability: readonly Readability[],
): (Period & { member: string })[] {
  if (by?.kind !== 'outage' || state.is !== 'idle' || state.reason.kind !== 'removed') return [];
  const { member, since } = by;
  const left = readability.find(
    (each) =>
      each.hasLeft &&
      each.member === member &&
      each.atMs > since.atMs &&
      each.atMs <= state.atMs + GRACE_MS.lateEvent,
  );
  return left ? [{ member, fromMs: since.atMs, toMs: left.atMs }] : [];
}

/** An instance is presumed down with its host until it is read again, which can be long after its start. */
const unseenRunOf = ({ record: { state } }: Interruption): Period[] =>
  state.is === 'running' ? [{ fromMs: state.since.atMs, toMs: state.atMs }] : [];

/** An instance can be seen to stop before its host is known to have gone down. */
const earlyStopOf = ({ record: { by }, diagnosis }: Interruption): Period[] =>
  by?.kind === 'outage' && by.downSince && diagnosis?.since.witnessed
    ? [{ fromMs: diagnosis.since.atMs, toMs: by.downSince.atMs }]
    : [];

export function instanceSpans({
  facts,
  readability,
  interruptions,
  gaps,
  fromMs,
  toMs,
  unreadable,
}: SpanInputs): InstanceSpan[] {
  const statusByMember = new Map<string, Pick<Instance, 'status' | 'reason' | 'downWithHost'>>();
  const readable = new Map<Readability['member'], boolean>();
  /** The number of periods of each kind that contain the current time. */
  const open = { gap: 0, doubt: 0, down: 0, back: 0 };

  const apply = (fact: Fact): void => {
    const host = memberOfInstanceKind(fact.kind);
    if (host === null) return;
    if (fact.value === null) statusByMember.delete(host);
    else statusByMember.set(host, readRow(CompiledInstance, fact, unreadable) ?? { status: UNKNOWN });
  };
  const current = (): Omit<ObservedSpan, 'fromMs' | 'toMs'> => {
    const [member = null, stored] = [...statusByMember].at(-1) ?? [];
    const status = stored?.status ?? null;
    const isUnread =
      open.gap + open.doubt > 0 || readable.get(null) !== true || readable.get(member) === false;
    const isHostDown = open.down > 0 || (stored?.downWithHost === true && open.gap + open.back === 0);
    if (isUnread || status === UNKNOWN || (open.down > 0 && status === 'Running'))
      return { state: 'unknown', status: null, member, ...(isHostDown && { downWithHost: true }) };
    return {
      state: member === null ? 'absent' : 'observed',
      status,
      member,
      ...(status === 'Frozen' && stored?.reason === null && { isUnexplained: true }),
    };
  };

  const during = (kind: keyof typeof open, periods: readonly Period[]) =>
    periods
      .filter((period) => period.fromMs < period.toMs)
      .flatMap((period) => [
        { atMs: period.fromMs, run: () => void (open[kind] += 1) },
        { atMs: period.toMs, run: () => void (open[kind] -= 1) },
      ]);
  const turns = new Set(interruptions.flatMap(turningPointsOf));
  const losses = interruptions.flatMap((each) => lossOf(each, readability));
  const steps = [
    ...[...turns].map((atMs) => ({ atMs, run: () => {} })),
    { atMs: fromMs, run: () => {} },
    ...readability.map(({ atMs, member, isReadable }) => ({
      atMs,
      run: () => void readable.set(member, isReadable),
    })),
    ...facts.map((fact) => ({ atMs: fact.fromMs, run: () => apply(fact) })),
    ...during(
      'gap',
      gaps.map((gap) => ({ fromMs: gap.fromMs, toMs: gap.toMs ?? toMs })),
    ),
    ...during('back', interruptions.flatMap(unseenRunOf)),
    ...during('doubt', interruptions.flatMap(doubtsOf)),
    ...during('down', [
      ...interruptions.flatMap(hostDowntimeOf),
      ...interruptions.flatMap(earlyStopOf),
      ...losses,
    ]),
  ].toSorted((a, b) => a.atMs - b.atMs);

  const spans: ObservedSpan[] = [];
  for (const [index, { atMs, run }] of steps.entries()) {
    run();
    const endMs = Math.min(steps[index + 1]?.atMs ?? toMs, toMs);
    if (atMs < fromMs || endMs <= atMs) continue;
    const [last, next] = [spans.at(-1), current()];
    if (
      last?.state === next.state &&
      last.status === next.status &&
      last.member === next.member &&
      last.downWithHost === next.downWithHost &&
      last.isUnexplained === next.isUnexplained &&
      !(turns.has(atMs) && next.status === 'Stopped')
    )
      last.toMs = endMs;
    else spans.push({ fromMs: atMs, toMs: endMs, ...next });
  }
  return withConditions(spans, interruptions).map((span) => {
    const loss = losses.find((each) => each.fromMs < span.toMs && span.fromMs <= each.toMs);
    return loss && span.ending?.kind === 'removed'
      ? { ...span, ending: { kind: 'removed', member: loss.member } }
      : span;
  });
}
