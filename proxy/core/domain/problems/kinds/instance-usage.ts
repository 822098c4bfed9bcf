/** Running instances that lack memory or disk space. */

import { fromSensor, orIgnore } from '../from-sensor.ts';
import { type ProblemGroup, type ProblemKind, did, has, instanceNameOf, is, was } from '../kind.ts';
import { nameList, percentRange } from '../phrases.ts';

const namesIn = ({ problems }: ProblemGroup): string => nameList(problems.map(instanceNameOf));

export const oomKills: ProblemKind = {
  ...fromSensor('oom-kills'),
  notifies: 'faults',
  label: 'OOM kills',
  wording: {
    present: has('repeated OOM kills'),
    past: did('had repeated OOM kills'),
    resolved: has('no more OOM kills'),
  },
  sentence: (group) => `Processes in ${namesIn(group)} were repeatedly killed for lack of memory.`,
  nextStep: orIgnore(
    (problem) => `Raise the memory limit of ${instanceNameOf(problem)} or reduce its memory use.`,
  ),
};

export const instanceMemoryFull: ProblemKind = {
  ...fromSensor('instance-memory-full'),
  notifies: 'faults',
  label: 'low memory',
  wording: {
    present: is('almost out of memory'),
    past: was('almost out of memory'),
    resolved: has('enough memory again'),
  },
  sentence: (group) => `Memory usage of ${namesIn(group)} has reached ${percentRange(group)} of the limit.`,
  nextStep: oomKills.nextStep,
};

export const instanceDiskFull: ProblemKind = {
  // A file system other than the root disk keeps its problem, whichever instance reports it.
  ...fromSensor('instance-disk-full', (problem) => problem.params?.id ?? instanceNameOf(problem)),
  notifies: 'faults',
  label: 'low disk space',
  wording: {
    present: is('almost out of disk space'),
    past: was('almost out of disk space'),
    resolved: has('enough disk space again'),
  },
  groupBy: ({ params }) => params.path,
  title(group) {
    const { path } = group.first.params;
    return `${path === undefined ? 'The root disk' : `Disk ${path}`} is ${percentRange(group)} full in ${namesIn(group)}`;
  },
  sentence(group) {
    const { path } = group.first.params;
    const usage = path === undefined ? `Root disk usage of` : `Usage of ${path} in`;
    return `${usage} ${namesIn(group)} has reached ${percentRange(group)}.`;
  },
  nextStep: orIgnore((problem) => {
    const { path } = problem.params;
    return path === undefined
      ? `Delete files in ${instanceNameOf(problem)}, or enlarge its root disk.`
      : `Delete files under ${path} in ${instanceNameOf(problem)}, or enlarge that file system.`;
  }),
};
