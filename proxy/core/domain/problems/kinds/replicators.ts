import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { abridge } from '#core/domain/text/abridge.ts';
import { capitalize } from '#core/domain/text/clause.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { Described } from '../finding.ts';
import { fromSensor } from '../from-sensor.ts';
import { type ProblemKind, did, has, is, textParam, was } from '../kind.ts';

function describeReplicator(problem: Described): string {
  const { name, project } = parseQualifiedName(textParam(problem, 'id'));
  return `replicator ${name} of project ${project}`;
}

const isLate = ({ params }: Described): boolean => params.condition === 'overdue';

export const replicatorFailing: ProblemKind = {
  ...fromSensor('replicator-failing'),
  notifies: 'none',
  label: 'not replicated',
  name: describeReplicator,
  wording: {
    present: (problem) => (isLate(problem) ? is('overdue') : has('failed')),
    past: (problem) => (isLate(problem) ? was('overdue') : did('had failed')),
    resolved: has('succeeded again'),
  },
  groupBy: ({ key }) => key,
  sentence({ first }, { nowMs }) {
    const { copyAtMs = null } = first.params;
    const copy =
      copyAtMs === null
        ? 'No successful run is known.'
        : `Its last good copy is ${formatDuration(Math.max(0, nowMs - copyAtMs))} old.`;
    const error = abridge(textParam(first, 'error').replace(/^Replicator run failed to start: /, ''));
    const state = `${capitalize(describeReplicator(first))} ${isLate(first) ? 'is overdue' : 'failed'}. ${copy}`;
    return error === '' ? state : `${state} The error: ${error}`;
  },
  nextStep(problem) {
    const { name, project } = parseQualifiedName(textParam(problem, 'id'));
    const check = isLate(problem)
      ? `Check that project ${project} is in leader mode, and that no run of ${name} hangs`
      : `Look for the errors of replicator ${name} in the server log`;
    return `${check}. The notice ends with the next successful run.`;
  },
};
