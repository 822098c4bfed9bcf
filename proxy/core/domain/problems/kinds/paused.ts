import { formatDuration } from '#core/domain/text/duration.ts';
import { fromSensor, orIgnore } from '../from-sensor.ts';
import { type ProblemKind, instanceNameOf, is, textParam, was } from '../kind.ts';
import { nameList } from '../phrases.ts';

export const instancePaused: ProblemKind = {
  ...fromSensor('instance-paused'),
  notifies: 'none',
  label: 'left paused',
  wording: { present: is('paused'), past: was('paused'), resolved: is('running again') },
  sentence({ first, problems }, { nowMs }) {
    const { since } = first;
    const names = nameList(problems.map(instanceNameOf));
    if (problems.length > 1) return `${names} are still paused.`;
    if (since?.witnessed !== true) return `${names} is still paused.`;
    const by = textParam(first, 'requestor');
    return `${names} has been paused for ${formatDuration(nowMs - since.atMs)}${by && `, at the request of ${by}`}.`;
  },
  nextStep: orIgnore((problem) => `Start ${instanceNameOf(problem)} to resume it.`),
};
