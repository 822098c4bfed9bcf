import { formatDuration } from '../../text/duration.ts';
import { SECOND_MS } from '../../time.ts';
import { fromSensor } from '../from-sensor.ts';
import { type ProblemKind, did, has } from '../kind.ts';
import { namesOf } from '../phrases.ts';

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
