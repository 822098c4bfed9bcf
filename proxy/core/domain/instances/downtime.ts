/** The start and the end of an instance's outage. Its page, its lane and the messages all use them. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Since } from '#core/wire/since.ts';
import type { Span } from '#core/wire/span.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { lengthOf, spanBetween, unseenSince } from '../summary/incident-span.ts';
import { stoppedSince } from './attribution.ts';
import { type Diagnosis, type InstanceRecord, diagnosisOf } from './interruption.ts';

type Params = ProblemRecord['params'];

/** A stop without an event happened after the last reading as running. */
export const boundedSince = ({
  since,
  lastRunningAtMs,
}: Pick<Diagnosis, 'since' | 'lastRunningAtMs'>): Since =>
  since.witnessed || lastRunningAtMs === undefined ? since : unseenSince(since.atMs, lastRunningAtMs);

function startOf(record: InstanceRecord, diagnosis: Diagnosis | undefined): Since {
  const { by, evidence, state, lastRunningAtMs } = record;
  const downSince = by?.kind === 'outage' ? by.downSince : undefined;
  // The reboot of the host can become known only after the stop was reported.
  if (diagnosis !== undefined)
    return downSince && downSince.atMs < diagnosis.since.atMs ? downSince : boundedSince(diagnosis);
  if (downSince !== undefined) return downSince;
  // An outage that only hid the instance does not date a stop that was seen afterward.
  const isHealed = state.is === 'running' && state.result === 'healed';
  if (by?.kind === 'outage' && (isHealed || evidence.seenDownAtMs === undefined)) return by.since;
  return boundedSince({ since: stoppedSince(record), ...(lastRunningAtMs !== null && { lastRunningAtMs }) });
}

/** The server shows only the latest start. One long after the boot need not have been the first. */
export const isFirstStart = ({ by }: InstanceRecord, atMs: number): boolean =>
  by?.kind !== 'outage' || by.bootAtMs === undefined || atMs - by.bootAtMs < GRACE_MS.shutdown;

function observedDowntime(record: InstanceRecord, diagnosis: Diagnosis | undefined): Span {
  const { state, by, evidence } = record;
  const since = startOf(record, diagnosis);
  if (state.is !== 'running')
    return spanBetween(since, state.is === 'idle' ? { atMs: state.atMs } : undefined);
  const atMs = Math.max(since.atMs, state.since.atMs);
  const isExact = state.since.witnessed && (diagnosis !== undefined || isFirstStart(record, atMs));
  const bootAtMs = by?.kind === 'outage' ? by.bootAtMs : undefined;
  const seenDownMs = diagnosis ? state.afterMs : (evidence.seenDownAtMs ?? bootAtMs ?? since.atMs);
  return spanBetween(since, {
    atMs,
    ...(!isExact && { afterMs: Math.min(atMs, Math.max(since.atMs, seenDownMs)) }),
  });
}

/** Pass `diagnosis` if the instance had a problem of its own that has ended. */
export function downtimeOf(record: InstanceRecord, diagnosis = diagnosisOf(record)): Span {
  const span = observedDowntime(record, diagnosis);
  const { mayHaveRunAfterMs } = record;
  return mayHaveRunAfterMs !== undefined && mayHaveRunAfterMs >= span.startedAtMs
    ? { ...span, endedAfterMs: mayHaveRunAfterMs }
    : span;
}

const paramOf = (list: string, field: string): string => `${list}Downtime/${field}`;

/** Describes a list of instances in a problem's parameters by its longest outage, and the length of its shortest. */
export function downtimeParams(list: string, records: readonly InstanceRecord[]): Params {
  const spans = records.map((each) => downtimeOf(each));
  const extentOf = (span: Span): number => (span.endedAtMs ?? 0) - (span.startedAfterMs ?? span.startedAtMs);
  const [longest] = spans.toSorted((a, b) => extentOf(b) - extentOf(a));
  if (longest === undefined) return {};
  const shortestMs = spans.reduce((ms, each) => Math.min(ms, lengthOf(each).minMs), Infinity);
  return Object.fromEntries(
    Object.entries({ ...longest, shortestMs }).map(([key, value]) => [paramOf(list, key), value]),
  );
}

/** Returns null if the problem has no times for the list. */
export function downtimeIn(
  { params }: { params: Params },
  list: string,
): (Span & { shortestMs: number }) | null {
  const time = (key: string): number | undefined => {
    const value = params[paramOf(list, key)];
    return typeof value === 'number' ? value : undefined;
  };
  const [atMs, afterMs, endedAtMs, endedAfterMs] = [
    'startedAtMs',
    'startedAfterMs',
    'endedAtMs',
    'endedAfterMs',
  ].map(time);
  if (atMs === undefined || endedAtMs === undefined) return null;
  const since = {
    atMs,
    witnessed: params[paramOf(list, 'witnessed')] === true,
    ...(afterMs !== undefined && { afterMs }),
  };
  const end = { atMs: endedAtMs, ...(endedAfterMs !== undefined && { afterMs: endedAfterMs }) };
  return { ...spanBetween(since, end), shortestMs: time('shortestMs') ?? 0 };
}
