import { formatDuration } from '#core/domain/text/duration.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { fromSensor, orIgnore } from '../from-sensor.ts';
import { type ProblemKind, did, has, instanceNameOf, textParam } from '../kind.ts';
import { nameList } from '../phrases.ts';

export const STALLED_AFTER_MS = 30 * MINUTE_MS;

export const operationStuck: ProblemKind = {
  ...fromSensor('operation-stuck'),
  notifies: 'none',
  label: 'stalled operation',
  wording: {
    present: has('a stalled operation'),
    past: did('had a stalled operation'),
    resolved: has('no stalled operation'),
  },
  groupBy: ({ params }) => params.description,
  sentence({ first, problems }) {
    const names = problems.map((each) => (each.subject.name === null ? 'the cluster' : instanceNameOf(each)));
    return `"${textParam(first, 'description')}" on ${nameList([...new Set(names)])} has reported no progress for over ${formatDuration(STALLED_AFTER_MS)}.`;
  },
  nextStep: orIgnore((problem) => `Check the server's log for operation ${textParam(problem, 'id')}.`),
};
