/** A storage pool whose usage cannot be read, although its member responds. */

import { describePoolUsers } from '#core/domain/resources/pool-users.ts';
import type { Described } from '../finding.ts';
import { fromSensor } from '../from-sensor.ts';
import { type Predicate, type ProblemKind, did, is, textParam, was } from '../kind.ts';
import { namesOf } from '../phrases.ts';

const byFailure =
  (hangs: Predicate, fails: Predicate) =>
  ({ params }: Described): Predicate =>
    params.error !== undefined ? fails : hangs;

export const poolUnreadable: ProblemKind = {
  ...fromSensor('pool-unreadable'),
  notifies: 'faults',
  label: 'pool unreadable',
  wording: {
    present: byFailure(['does not respond', 'do not respond'], did('cannot be read')),
    past: byFailure(did('did not respond'), was('unreadable')),
    resolved: byFailure(['responds again', 'respond again'], is('readable again')),
  },
  groupBy: ({ subject }) => subject.name,
  sentence({ first, problems, members }) {
    const error = textParam(first, 'error');
    const cause = error === '' ? '' : ` (${error})`;
    return `${namesOf(members)} cannot read storage pool ${first.subject.name}${cause}. ${describePoolUsers(problems)}`;
  },
  nextStep: (problem) =>
    textParam(problem, 'driver').startsWith('ceph')
      ? 'Check Ceph with "ceph status".'
      : `Check the disks or the storage service behind pool ${problem.subject.name}.`,
};
