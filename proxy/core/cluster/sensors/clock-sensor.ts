/** Compares the members' clocks with each other and with Rollcall's, using the `Date` header of the probe responses. */

import { isReadable } from '#core/domain/members/member-status.ts';
import { subjectOf } from '#core/domain/problems/kind.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { SensorReading, Symptom } from '#core/domain/problems/sensor-reading.ts';
import { CLOCK_SKEW_MS, SKEW_WARNING_MS } from '#core/domain/server-timings.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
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

type SampleLookup = (url: string) => DateHeader | undefined;

const maxSampleAgeMs = ({ probeIntervalMs }: ClusterSnapshot): number => MINUTE_MS + probeIntervalMs;

/** Returns how far each member's clock is ahead of Rollcall's. A sample from before a clock step is not current. */
function currentOffsets(
  snapshot: ClusterSnapshot,
  sampleOf: SampleLookup,
): { member: Member; offsetMs: number }[] {
  return snapshot.members.flatMap((member) => {
    const sample = sampleOf(member.url);
    if (!sample || !isReadable(member)) return [];
    if (Math.abs(snapshot.observedAtMs - sample.receivedAtMs) > maxSampleAgeMs(snapshot)) return [];
    const offsetMs = Date.parse(sample.date) - sample.receivedAtMs;
    return Number.isNaN(offsetMs) ? [] : { member, offsetMs };
  });
}

/**
 * Returns whether most members' clocks agree with Rollcall's, or null if none is known. Rollcall's own host does not
 * count, because it has the same clock.
 */
export function agreesWithOwnClock(snapshot: ClusterSnapshot, sampleOf: SampleLookup): boolean | null {
  const others = currentOffsets(snapshot, sampleOf).filter(
    ({ member }) => member.server_name !== snapshot.cluster.ownHost?.member,
  );
  const agreeing = others.filter(({ offsetMs }) => Math.abs(offsetMs) <= CLOCK_SKEW_MS);
  return others.length === 0 ? null : agreeing.length > others.length / 2;
}

export function createClockSensor(sampleOf: SampleLookup): Sensor {
  let skews = new Map<string | null, Streak & { skewMs: number }>();
  let last: { atMs: number; reading: SensorReading } | undefined;

  const compare = (snapshot: ClusterSnapshot): SensorReading => {
    const { members, observedAtMs: nowMs } = snapshot;
    const maxAgeMs = maxSampleAgeMs(snapshot);
    const clocks = currentOffsets(snapshot, sampleOf);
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
