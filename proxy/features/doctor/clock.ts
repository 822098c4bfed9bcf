/**
 * Estimates a server's clock skew from the `Date` header. The header has a resolution of one second, so one
 * response is accurate to ±0.5 s. Several requests spread across a second narrow the range.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { SKEW_WARNING_MS } from '#core/domain/server-timings.ts';
import { formatPreciseDuration } from '#core/domain/text/duration.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { DoctorContext } from './context.ts';
import type { Finding, FindingReporter } from './finding.ts';
import { formatMs } from './format-ms.ts';

const SAMPLES = 4;
const SLOW_MS = 500;
const SLOW_REMEDY = 'check the load on that machine and the network path to it';

/** Local send and receive times of one request, and the server time from its `Date` header. */
export type ClockSample = { sentAtMs: number; receivedAtMs: number; dateMs: number };

/** `skewMs` is positive if the server is ahead, and is accurate to ±`uncertaintyMs`. */
export type Skew = { skewMs: number; uncertaintyMs: number };

export function skewOf(samples: readonly ClockSample[]): Skew | null {
  const last = samples.at(-1);
  if (last === undefined) return null;
  const ranges = samples.map(rangeOf);
  const lowerBound = Math.max(...ranges.map(([from]) => from));
  const upperBound = Math.min(...ranges.map(([, to]) => to));
  // If the ranges do not overlap, a clock was adjusted during the measurement. Use the last sample.
  const [from, to] = lowerBound <= upperBound ? [lowerBound, upperBound] : rangeOf(last);
  return { skewMs: (from + to) / 2, uncertaintyMs: (to - from) / 2 };
}

/**
 * Returns the possible range of the skew. The server read its clock at some point during the request and
 * truncated the value to whole seconds.
 */
const rangeOf = ({ sentAtMs, receivedAtMs, dateMs }: ClockSample): [number, number] => [
  dateMs - receivedAtMs,
  dateMs + 1000 - sentAtMs,
];

/** `failure` is the error of the request that ended the measurement early. */
export type ClockMeasurement = { roundTripsMs: number[]; samples: ClockSample[]; failure: string | null };

/** Sends several requests over one connection, and stops at the first failure. */
export async function measure(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  { now, signal, timeouts }: Pick<DoctorContext, 'now' | 'signal' | 'timeouts'>,
): Promise<ClockMeasurement> {
  const measured: ClockMeasurement = { roundTripsMs: [], samples: [], failure: null };
  for (let count = 0; count < SAMPLES && !signal.aborted; count += 1) {
    if (count > 0) await pause(timeouts.sampleIntervalMs);
    const sentAtMs = now();
    const response = await client.get(origin, '/1.0', { deadlineMs: timeouts.clockMs, signal });
    if (!response.ok) return { ...measured, failure: response.error.message };
    const receivedAtMs = now();
    measured.roundTripsMs.push(response.value.ms);
    const dateMs = Date.parse(response.value.date ?? '');
    if (!Number.isNaN(dateMs)) measured.samples.push({ sentAtMs, receivedAtMs, dateMs });
  }
  return measured;
}

export function checkClock(reporter: FindingReporter, samples: readonly ClockSample[]): Finding {
  const skew = skewOf(samples);
  if (skew === null) return reporter.note('clock', 'the server time is unknown', null);
  const skewMs = Math.round(skew.skewMs);
  const uncertaintyMs = Math.round(skew.uncertaintyMs);
  const figures = { skewMs, uncertaintyMs };
  const apart = Math.abs(skewMs);
  const within = `±${(uncertaintyMs / 1000).toFixed(1)} s`;
  if (apart <= uncertaintyMs) return reporter.ok('clock', `clock in sync (${within})`, figures);
  const far = apart < 1000 ? `${(apart / 1000).toFixed(1)} s` : formatPreciseDuration(apart);
  const what = `its clock is ${far} ${skewMs > 0 ? 'ahead of' : 'behind'} this machine's (${within})`;
  return apart - uncertaintyMs < SKEW_WARNING_MS
    ? reporter.ok('clock', what, figures)
    : reporter.warning('clock', what, 'correct the clock: compare timedatectl on both machines', figures);
}

/**
 * Returns null if no request was sent. The first request includes connection setup, so it counts only if it is the
 * only one.
 */
export function checkRoundTrip(
  reporter: FindingReporter,
  roundTripsMs: readonly number[],
  failure: string | null = null,
): Finding | null {
  if (failure !== null) return reporter.warning('round-trip', `a request failed: ${failure}`, SLOW_REMEDY);
  const warm = roundTripsMs.length > 1 ? roundTripsMs.slice(1) : roundTripsMs;
  const roundTripMs = warm.toSorted((a, b) => a - b)[Math.floor(warm.length / 2)];
  if (roundTripMs === undefined) return null;
  const what = `responds in ${formatMs(roundTripMs)}`;
  return roundTripMs < SLOW_MS
    ? reporter.ok('round-trip', what, { roundTripMs })
    : reporter.warning('round-trip', what, SLOW_REMEDY, { roundTripMs });
}
