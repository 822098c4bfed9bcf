/** Reads an instance's spans. Its list entry, page, lane and availability all use these functions. */

import type { InstanceSpan, SpanCause, SpanEnding } from '#core/wire/instance-history.ts';
import type { Instance } from '#core/wire/instance.ts';
import { type Length, formatBounds, lengthOf as boundsOf } from '../summary/incident-span.ts';
import { MINUTE_MS } from '../time.ts';
import { ignores } from './instance-ignore.ts';
import { operationNoun } from './instance-requests.ts';

/** Consecutive spans in which the instance was down, or stopped for planned work. */
export type InstanceOutage = Pick<
  InstanceSpan,
  'fromMs' | 'toMs' | 'member' | 'cause' | 'ending' | 'downtime'
> & {
  condition: 'down' | 'planned';
  /** Less than the length of the outage if the state was unknown for a part of it. */
  knownMs: number;
  /** Whether the state was unknown just before or after it, so that it may have lasted longer. */
  isLowerBound: boolean;
};

/** The limit of one request for spans. */
export const MAX_SPAN_INSTANCES = 100;

const lengthOf = ({ fromMs, toMs }: Pick<InstanceSpan, 'fromMs' | 'toMs'>): number => toMs - fromMs;

/** The first reading after an event takes a moment, which leaves no real doubt. */
const MIN_DOUBT_MS = 10_000;

const isDoubt = (span: InstanceSpan | undefined): boolean =>
  span?.condition === 'unknown' && lengthOf(span) >= MIN_DOUBT_MS;

/** Downtime continues through a deletion that was taken back. */
function isMissingWhileDown(spans: readonly InstanceSpan[], index: number): boolean {
  const span = spans[index];
  if (span?.condition !== 'absent') return false;
  for (let next = index + 1; next < spans.length; next += 1) {
    const downtime = spans[next]?.downtime;
    if (downtime) return downtime.startedAtMs < span.fromMs;
  }
  return false;
}

/** History is kept by name. A move can also take an instance off the list, but only for a moment. */
export const includesPredecessor = (spans: readonly InstanceSpan[]): boolean =>
  spans.some(
    (span, index) =>
      span.condition === 'absent' &&
      lengthOf(span) >= MIN_DOUBT_MS &&
      !isMissingWhileDown(spans, index) &&
      [spans.slice(0, index), spans.slice(index)].every((part) =>
        part.some(({ state }) => state === 'observed'),
      ),
  );

/** Oldest first. */
export function outagesOf(spans: readonly InstanceSpan[]): InstanceOutage[] {
  const outages: InstanceOutage[] = [];
  let isOpen = false;
  for (const [index, span] of spans.entries()) {
    const { condition, fromMs, toMs, member, cause, ending, downtime } = span;
    if (condition === 'unknown' || (isOpen && isMissingWhileDown(spans, index))) continue;
    if (condition !== 'down' && condition !== 'planned') {
      isOpen = false;
      continue;
    }
    let open = isOpen ? outages.at(-1) : undefined;
    isOpen = true;
    if (open?.condition !== condition || open.ending !== undefined) {
      open = { condition, fromMs, toMs, member, knownMs: 0, isLowerBound: false, ...(cause && { cause }) };
      outages.push(open);
    }
    open.toMs = toMs;
    open.knownMs += lengthOf(span);
    open.isLowerBound ||= isDoubt(spans[index - 1]) || isDoubt(spans[index + 1]);
    if (ending) open.ending = ending;
    if (downtime) Object.assign(open, { downtime, fromMs: downtime.startedAtMs });
  }
  return outages;
}

export const timeIn = (spans: readonly InstanceSpan[], condition: InstanceSpan['condition']): number =>
  spans.reduce((sum, span) => sum + (span.condition === condition ? lengthOf(span) : 0), 0);

/** A watched instance that is paused for this long was probably forgotten. */
export const LONG_PAUSE_MS = 5 * MINUTE_MS;

/** Returns the time in long pauses, which are no outages, because somebody requested them. */
export function timeLeftPaused(spans: readonly InstanceSpan[]): number {
  // A data gap does not end a pause.
  const pauses: InstanceSpan[][] = [[]];
  for (const span of spans) {
    if (span.status === 'Frozen' && span.condition === 'stopped') pauses.at(-1)?.push(span);
    else if (span.condition !== 'unknown') pauses.push([]);
  }
  const isLong = (pause: InstanceSpan[]): boolean =>
    (pause.at(-1)?.toMs ?? 0) - (pause[0]?.fromMs ?? 0) >= LONG_PAUSE_MS;
  return timeIn(pauses.filter(isLong).flat(), 'stopped');
}

/** Whether a long pause of the instance is a notice, and counts as unavailable. */
export const countsPauses = (instance: Pick<Instance, 'watched' | 'ignore'>): boolean =>
  instance.watched === true && !ignores(instance, 'instance-paused');

/** Only time in which the instance was expected to run counts. Returns null if there was none. */
export function availabilityOf(spans: readonly InstanceSpan[], withPauses = false): number | null {
  const upMs = timeIn(spans, 'up');
  const downMs = timeIn(spans, 'down') + (withPauses ? timeLeftPaused(spans) : 0);
  return upMs + downMs === 0 ? null : upMs / (upMs + downMs);
}

/** A recorded downtime has the bounds of the instance's problem, so this agrees with its incident and its messages. */
export function lengthOfOutage(outage: InstanceOutage, rangeEndMs: number): Length {
  const { downtime, toMs, knownMs, isLowerBound } = outage;
  if (downtime === undefined) return { minMs: knownMs, maxMs: isLowerBound ? null : knownMs };
  const { minMs, maxMs } = boundsOf(downtime, toMs);
  const isEndUnknown = downtime.endedAtMs === null && toMs < rangeEndMs;
  return { minMs, maxMs: isEndUnknown ? null : maxMs };
}

/** `rangeEndMs` is the end of the spans. */
export function describeLength(outage: InstanceOutage, rangeEndMs: number): string {
  const { condition, ending, toMs } = outage;
  return [
    formatBounds(lengthOfOutage(outage, rangeEndMs)),
    ending === undefined && toMs >= rangeEndMs ? ' so far' : '',
    condition === 'planned' ? ', planned' : '',
  ].join('');
}

export function describeCause(cause: SpanCause | undefined): string {
  switch (cause?.kind) {
    case 'host':
      return `${cause.member} ${cause.isShutdown ? 'shut down' : 'went down'}${cause.rebooted ? ' and rebooted' : ''}`;
    case 'planned-work':
      return `Maintenance of ${cause.member}`;
    case 'failed-work':
      return `Left stopped by the maintenance of ${cause.member}`;
    case 'operation': {
      const text = `A ${operationNoun(cause.description)}${cause.by === null ? '' : ` by ${cause.by}`}`;
      return cause.error === null ? text : `${text} failed: "${cause.error}"`;
    }
    case 'exit':
      return cause.isReboot ? 'Rebooted from inside' : 'Stopped without a request';
    case 'error':
      return 'In Error';
    case 'frozen':
      return 'Frozen without a request';
    case 'unknown':
    case undefined:
      return 'Unknown';
  }
}

export function describeEnding({ kind, by, member }: SpanEnding): string {
  const verb = {
    restarted: 'Restarted',
    moved: `Restarted on ${member}`,
    started: 'Started',
    stopped: 'Left stopped',
    dismissed: 'Dismissed',
    removed: member === undefined ? 'Deleted' : `Lost when ${member} was removed`,
  }[kind];
  return by === undefined ? verb : `${verb} by ${by}`;
}
