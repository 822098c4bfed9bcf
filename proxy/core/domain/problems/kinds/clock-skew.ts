import { failsProbe } from '#core/domain/disruptions/outage.ts';
import { SKEW_WARNING_MS } from '#core/domain/server-timings.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { fromSensor } from '../from-sensor.ts';
import { type ProblemKind, did, has, subjectOf } from '../kind.ts';
import { namesOf } from '../phrases.ts';
import { openWithKey } from '../record.ts';
import { RECOVERED } from '../recovery.ts';
import type { Situation } from '../situation.ts';

/**
 * Returns the parameter that rules out a wrong clock for the problem with `key`. It holds until a skew is measured,
 * because a partitioned member soon has no current reading.
 */
export function clockParams(key: string, { snapshot }: Situation): ProblemRecord['params'] {
  const reading = snapshot.readings?.['clock-skew'];
  if (reading?.symptoms.some(({ params }) => Math.abs(params?.seconds ?? 0) * SECOND_MS > SKEW_WARNING_MS))
    return {};
  const isCompared = (member: Member): boolean =>
    reading?.recovery({ code: 'clock-skew', subject: subjectOf(member), params: {} }) === RECOVERED;
  const clocksAgree =
    openWithKey(key, snapshot)?.params.clocksAgree ??
    (reading !== undefined &&
      snapshot.members.every((member) => failsProbe(member.probe) || isCompared(member)));
  return clocksAgree ? { clocksAgree } : {};
}

export const clockSkew: ProblemKind = {
  ...fromSensor('clock-skew'),
  notifies: 'none',
  label: 'clock skew',
  wording: {
    present: has('clock skew'),
    past: did('had clock skew'),
    resolved: has('a synchronized clock again'),
  },
  groupBy: ({ params }) => params.seconds,
  sentence({ first, members }) {
    const skewMs = Number(first.params.seconds) * SECOND_MS;
    return `The time on ${namesOf(members)} is about ${formatDuration(Math.abs(skewMs))} ${skewMs > 0 ? 'ahead of' : 'behind'} the rest of the cluster.`;
  },
  nextStep: ({ subject }) => `Check the time synchronization on ${subject.member}.`,
};
