/** Adds to an instance's spans what its recorded interruptions have concluded. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { downtimeOf } from '#core/domain/instances/downtime.ts';
import { isRunningStatus } from '#core/domain/instances/instance.ts';
import { outcomeOf } from '#core/domain/instances/interruption.ts';
import {
  isGuestReboot,
  isOfFailedStart,
  isRequested,
  operationOf,
  restartOf,
} from '#core/domain/instances/stop-evidence.ts';
import type { InstanceSpan, SpanCause, SpanEnding } from '#core/wire/instance-history.ts';
import { type Interruption, failedBeforeHost } from './transitions.ts';

/** `isUnexplained` is set if the stored instance had no reason for its status. */
export type ObservedSpan = Omit<InstanceSpan, 'condition' | 'cause' | 'ending' | 'downtime'> & {
  isUnexplained?: true;
};

type Verdict = Pick<InstanceSpan, 'condition' | 'cause'>;

export function verdictOf(
  interruption: Interruption,
  { fromMs, status }: Pick<ObservedSpan, 'fromMs' | 'status'>,
): Verdict {
  const { record, diagnosis } = interruption;
  const { by, evidence, state } = record;
  if (by?.kind === 'outage' && by.downSince && !failedBeforeHost(interruption))
    return {
      condition: 'down',
      cause: {
        kind: 'host',
        member: by.member,
        rebooted: by.bootAtMs !== undefined,
        ...(by.isShutdown && { isShutdown: true }),
      },
    };
  if (by && by.kind !== 'outage')
    return diagnosis && fromMs >= diagnosis.since.atMs
      ? { condition: 'down', cause: { kind: 'failed-work', member: by.member } }
      : { condition: 'planned', cause: { kind: 'planned-work', member: by.member } };
  // While its member's outage is summed up, an instance is reported with the workload and has no diagnosis.
  const failed = by && evidence.operation?.result === 'failed' ? evidence.operation : undefined;
  const operation = diagnosis ? diagnosis.operation : (failed ?? operationOf(evidence));
  if (diagnosis === undefined && state.is === 'idle') return { condition: 'stopped' };
  // It was stopped on purpose until its start failed, and a prompt retry leaves it at that.
  if (isOfFailedStart(record) && (diagnosis === undefined || fromMs < diagnosis.since.atMs))
    return { condition: 'stopped' };
  if (operation) {
    const { description, by: requestor, error } = operation;
    const cause: SpanCause = { kind: 'operation', description, by: requestor, error };
    return { condition: (diagnosis ?? failed) ? 'down' : 'planned', cause };
  }
  if (diagnosis === undefined && (isRequested(evidence) || evidence.requestedAtMs !== undefined))
    return { condition: 'stopped' };
  if (isGuestReboot(evidence)) return { condition: 'down', cause: { kind: 'exit', isReboot: true } };
  const kind = status === 'Error' ? 'error' : evidence.stop?.isExit ? 'exit' : 'unknown';
  return { condition: 'down', cause: { kind } };
}

function endingOf({ record: { state, evidence } }: Interruption): SpanEnding | undefined {
  if (state.is === 'idle') {
    const outcome = outcomeOf(state.reason);
    const by = 'by' in state.reason ? state.reason.by : null;
    return { kind: outcome === 'unmonitored' ? 'stopped' : outcome, ...(by !== null && { by }) };
  }
  if (state.is !== 'running') return undefined;
  if (state.result === 'healed') return { kind: 'moved', member: state.on };
  const by = restartOf(evidence)?.by;
  return by === undefined ? { kind: 'restarted' } : { kind: 'started', by };
}

/** An outage of the host is dated before the record that notices it. */
const startOf = ({ record: { by, noticedAtMs } }: Interruption): number =>
  Math.min(noticedAtMs, (by?.kind === 'outage' ? by.downSince?.atMs : undefined) ?? Infinity);

const hasKeptRunning = ({ record: { state }, diagnosis }: Interruption): boolean =>
  diagnosis === undefined && state.is === 'running' && state.result === 'keptRunning';

/** The times at which a span must end, because its condition changes although its status does not. */
export const turningPointsOf = ({ record, diagnosis, untilMs }: Interruption): number[] =>
  diagnosis === undefined ? [] : [diagnosis.since.atMs, ...(record.state.is === 'idle' ? [untilMs] : [])];

export function withConditions(
  spans: readonly ObservedSpan[],
  interruptions: readonly Interruption[],
): InstanceSpan[] {
  const lastSpans = new Map<Interruption, InstanceSpan>();
  const judged = spans.map(({ isUnexplained, ...span }): InstanceSpan => {
    const { state, status, downWithHost, fromMs, member } = span;
    if (state === 'absent') return { ...span, condition: 'absent' };
    if (state === 'unknown' && !downWithHost) return { ...span, condition: 'unknown' };
    if (status === 'Frozen')
      return isUnexplained
        ? { ...span, condition: 'down', cause: { kind: 'frozen' } }
        : { ...span, condition: 'stopped' };
    if (status !== null && (isRunningStatus(status) || (status !== 'Stopped' && status !== 'Error')))
      return { ...span, condition: 'up' };
    // The instance and its record are written a moment apart.
    const covers = (each: Interruption): boolean =>
      startOf(each) - GRACE_MS.stop <= fromMs && fromMs < each.untilMs;
    // A reboot that is found late dates a record back over the one that saw the instance stop.
    const own =
      interruptions.findLast((each) => covers(each) && !hasKeptRunning(each)) ??
      interruptions.findLast(covers);
    // It was presumed down with its host, and later found to have run all along.
    if (own && hasKeptRunning(own)) return { ...span, condition: 'unknown' };
    if (downWithHost && !(own?.record.by?.kind === 'outage' && own.record.by.downSince)) {
      const lost: InstanceSpan = {
        ...span,
        condition: 'down',
        cause: { kind: 'host', member: member ?? '', rebooted: false },
      };
      if (own) lastSpans.set(own, lost);
      return lost;
    }
    if (own === undefined)
      return status === 'Error'
        ? { ...span, condition: 'down', cause: { kind: 'error' } }
        : { ...span, condition: 'stopped' };
    const result = { ...span, ...verdictOf(own, { ...span }) };
    if (result.condition !== 'stopped') lastSpans.set(own, result);
    return result;
  });
  for (const [interruption, span] of lastSpans) {
    const ending = endingOf(interruption);
    if (ending) span.ending = ending;
    if (span.condition === 'down' || interruption.diagnosis === undefined)
      span.downtime = downtimeOf(interruption.record, interruption.diagnosis);
  }
  return judged;
}
