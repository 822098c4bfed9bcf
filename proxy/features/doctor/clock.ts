/**
 * Estimates a server's clock skew from the `Date` header. The header has a resolution of one second, so one
 * response is accurate to ±0.5 s. Several requests spread across a second narrow the range.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { LxdClient } from '../../lxd/client.ts';
import { formatMeasured } from '../../domain/duration.ts';
import type { Finding, Speaker } from './finding.ts';
import { formatMs } from './format-ms.ts';
import type { Tools } from './tools.ts';

const SAMPLES = 4;
/** The threshold at which LXD itself warns about skew between members. */
const MOST_SKEW_MS = 5000;
const SLOW_MS = 500;

/** Local send and receive times of one request, and the server time from its `Date` header. */
export type Sample = { askedAtMs: number; hadAtMs: number; dateMs: number };

/** `skewMs` is positive if the server is ahead, and is accurate to ±`uncertaintyMs`. */
export type Skew = { skewMs: number; uncertaintyMs: number };

export function skewOf(samples: readonly Sample[]): Skew | null {
  const last = samples.at(-1);
  if (last === undefined) return null;
  const ranges = samples.map(rangeOf);
  const least = Math.max(...ranges.map(([from]) => from));
  const most = Math.min(...ranges.map(([, to]) => to));
  // If the ranges do not overlap, a clock was adjusted during the measurement. Use the last sample.
  const [from, to] = least <= most ? [least, most] : rangeOf(last);
  return { skewMs: (from + to) / 2, uncertaintyMs: (to - from) / 2 };
}

/** The server read its clock between request and response, and truncated the value to whole seconds. */
const rangeOf = ({ askedAtMs, hadAtMs, dateMs }: Sample): [number, number] => [
  dateMs - hadAtMs,
  dateMs + 1000 - askedAtMs,
];

export type Measured = { roundTripsMs: number[]; samples: Sample[] };

/** Sends several requests over one connection, and stops at the first failure. */
export async function measure(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  { now, signal, waiting }: Pick<Tools, 'now' | 'signal' | 'waiting'>,
): Promise<Measured> {
  const measured: Measured = { roundTripsMs: [], samples: [] };
  for (let count = 0; count < SAMPLES && !signal.aborted; count += 1) {
    if (count > 0) await pause(waiting.betweenMs);
    const askedAtMs = now();
    const answer = await client.get(origin, '/1.0', { deadlineMs: waiting.clockMs, signal });
    if (!answer.ok) break;
    const hadAtMs = now();
    measured.roundTripsMs.push(answer.value.ms);
    const dateMs = Date.parse(answer.value.date ?? '');
    if (!Number.isNaN(dateMs)) measured.samples.push({ askedAtMs, hadAtMs, dateMs });
  }
  return measured;
}

export function judgeClock(here: Speaker, samples: readonly Sample[]): Finding {
  const skew = skewOf(samples);
  if (skew === null) return here.note('clock', 'the server time is unknown', null);
  const skewMs = Math.round(skew.skewMs);
  const uncertaintyMs = Math.round(skew.uncertaintyMs);
  const figures = { skewMs, uncertaintyMs };
  const apart = Math.abs(skewMs);
  const within = `±${(uncertaintyMs / 1000).toFixed(1)} s`;
  if (apart <= uncertaintyMs) return here.ok('clock', `clock in sync (${within})`, figures);
  const far = apart < 1000 ? `${(apart / 1000).toFixed(1)} s` : formatMeasured(apart);
  const what = `its clock is ${far} ${skewMs > 0 ? 'ahead of' : 'behind'} this machine's (${within})`;
  return apart - uncertaintyMs < MOST_SKEW_MS
    ? here.ok('clock', what, figures)
    : here.warning('clock', what, 'correct the clock: compare timedatectl on both machines', figures);
}

/**
 * Returns null without samples. The first request includes connection setup, so it counts only if it is the
 * only one.
 */
export function judgeRoundTrip(here: Speaker, roundTripsMs: readonly number[]): Finding | null {
  const warm = roundTripsMs.length > 1 ? roundTripsMs.slice(1) : roundTripsMs;
  const roundTripMs = warm.toSorted((a, b) => a - b)[Math.floor(warm.length / 2)];
  if (roundTripMs === undefined) return null;
  const what = `responds in ${formatMs(roundTripMs)}`;
  const remedy = 'check the load on that machine and the network path to it';
  return roundTripMs < SLOW_MS
    ? here.ok('round-trip', what, { roundTripMs })
    : here.warning('round-trip', what, remedy, { roundTripMs });
}
