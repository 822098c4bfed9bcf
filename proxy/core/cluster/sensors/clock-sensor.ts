/** Compares the members' clocks with each other, using the `Date` header of the probe responses. */

import { isReadable } from '#core/domain/members/member-status.ts';
import { subjectOf } from '#core/domain/problems/kind.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { SensorReading, Symptom } from '#core/domain/problems/sensor-reading.ts';
import { SKEW_WARNING_MS } from '#core/domain/server-timings.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Sensor } from './sensor.ts';
import { type Streak, extendStreak, hasLasted } from './streak.ts';

const DELAY_MS = 5 * MINUTE_MS;
const INTERVAL_MS = 10 * SECOND_MS;
/** Both headers are truncated to seconds, and their latencies differ. */
const NOISE_MS = 2 * SECOND_MS;

export type DateHeader = { date: string; receivedAtMs: number };

/** Returns the median. Rollcall's own clock only decides between two middle values. */
function referenceOf(offsets: readonly number[]): number {
  const sorted = offsets.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const [low = 0, high = 0] = [sorted[Math.floor(middle)], sorted[Math.ceil(middle)]];
  return Math.abs(low) < Math.abs(high) ? low : high;
}

export function createClockSensor(sampleOf: (url: string) => DateHeader | undefined): Sensor {
  let skews = new Map<string | null, Streak & { skewMs: number }>();
  let last: { atMs: number; reading: SensorReading } | undefined;

  const compare = ({ members, observedAtMs: nowMs, probeIntervalMs }: ClusterSnapshot): SensorReading => {
    const maxAgeMs = MINUTE_MS + probeIntervalMs;
    const clocks = members.flatMap((member) => {
      const sample = sampleOf(member.url);
      if (!sample || !isReadable(member) || nowMs - sample.receivedAtMs > maxAgeMs) return [];
      const offsetMs = Date.parse(sample.date) - sample.receivedAtMs;
      return Number.isNaN(offsetMs) ? [] : { member, offsetMs };
    });
    const referenceMs = referenceOf(clocks.map(({ offsetMs }) => offsetMs));
    const previous = skews;
    skews = new Map();
    const symptoms: Symptom[] = [];
    for (const { member, offsetMs } of clocks.length > 1 ? clocks : []) {
      const before = previous.get(member.server_name);
      const measuredMs = offsetMs - referenceMs;
      const streak = extendStreak(before, Math.abs(measuredMs) > SKEW_WARNING_MS, nowMs, maxAgeMs);
      // Every change of the figure is stored.
      const skewMs = before && Math.abs(before.skewMs - measuredMs) <= NOISE_MS ? before.skewMs : measuredMs;
      skews.set(member.server_name, { ...streak, skewMs });
      if (Math.abs(measuredMs) <= NOISE_MS) continue;
      symptoms.push({
        subject: subjectOf(member),
        level: 'notice',
        params: { seconds: Math.round(skewMs / SECOND_MS) },
        since: { atMs: streak.fromMs, witnessed: false },
        isConfirmed: streak.isBad && hasLasted(streak, DELAY_MS),
      });
    }
    return {
      symptoms,
      recovery({ subject }) {
        if (skews.has(subject.member)) return RECOVERED;
        if (!members.some(({ server_name }) => server_name === subject.member)) return { outcome: 'removed' };
        return members.length > 1 ? 'unobserved' : { outcome: 'unmonitored' };
      },
    };
  };

  return (snapshot) => {
    if (!last || Math.abs(snapshot.observedAtMs - last.atMs) >= INTERVAL_MS)
      last = { atMs: snapshot.observedAtMs, reading: compare(snapshot) };
    return last.reading;
  };
}
