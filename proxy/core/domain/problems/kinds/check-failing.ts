import { capitalize } from '#core/domain/text/clause.ts';
import type { Described } from '../finding.ts';
import { fromSensor } from '../from-sensor.ts';
import { type ProblemKind, is, textParam, was } from '../kind.ts';

const nameOf = (problem: Described): string =>
  `the check ${textParam(problem, 'id')}${problem.subject.member === null ? '' : ` on ${problem.subject.member}`}`;

export const checkFailing: ProblemKind = {
  ...fromSensor('check-failing'),
  notifies: 'faults',
  label: 'check failing',
  name: nameOf,
  wording: { present: is('failing'), past: was('failing'), resolved: is('passing again') },
  groupBy: ({ key }) => key,
  sentence({ first }) {
    const name = capitalize(nameOf(first));
    if (first.state === 'recovering') return `${name} was failing and has just started to pass.`;
    const status = textParam(first, 'status');
    return `${name} is failing${first.planned ? ' during maintenance' : ''} (${status === '' ? 'no response' : `HTTP status ${status}`}).`;
  },
  nextStep: (problem) =>
    `Inspect the service behind the check ${textParam(problem, 'id')}. If it is healthy, correct the check's URL or credentials.`,
};
