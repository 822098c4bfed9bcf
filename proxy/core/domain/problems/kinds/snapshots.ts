import { fromSensor, orIgnore } from '../from-sensor.ts';
import { type ProblemKind, did, has, instanceNameOf } from '../kind.ts';
import { nameList } from '../phrases.ts';

export const snapshotOverdue: ProblemKind = {
  ...fromSensor('snapshot-overdue'),
  notifies: 'faults',
  label: 'snapshot overdue',
  wording: {
    present: has('overdue snapshots'),
    past: did('had overdue snapshots'),
    resolved: has('a recent snapshot again'),
  },
  sentence({ problems }) {
    const names = problems.map(instanceNameOf);
    return `Scheduled snapshots of ${nameList(names)} are overdue.`;
  },
  nextStep: orIgnore(
    ({ subject: { member } }) =>
      `Look for "Error creating snapshot" in the server log on ${member}. One failing instance can block the snapshots of others.`,
  ),
};
