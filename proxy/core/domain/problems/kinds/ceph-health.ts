/** What Ceph's managers report. `params.id` separates blocked I/O, other faults, warnings and the loss of the managers. */

import { namesIn } from '#core/domain/instances/instance-lists.ts';
import { describePoolUsers } from '#core/domain/resources/pool-users.ts';
import { paragraph } from '#core/domain/text/clause.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Described } from '../finding.ts';
import { fromSensor } from '../from-sensor.ts';
import { type Predicate, type ProblemKind, type Tense, did, has, is, textParam, was } from '../kind.ts';
import { nameList } from '../phrases.ts';
import { isMemberOutage, isOpenProblem } from '../record.ts';

type Condition = Record<Tense, Predicate> & { step: string };

const DETAIL_STEP = 'Run "ceph health detail" to find the cause.';

const WARNING: Condition = {
  present: has('warnings'),
  past: did('had warnings'),
  resolved: has('no more warnings'),
  step: DETAIL_STEP,
};

const CONDITIONS: Readonly<Record<string, Condition>> = {
  stopped: {
    present: has('stopped I/O'),
    past: did('stopped I/O'),
    resolved: ['serves I/O again', 'serve I/O again'],
    step: 'Start the OSDs that "ceph osd tree down" lists.',
  },
  full: {
    present: is('full'),
    past: was('full'),
    resolved: is('no longer full'),
    step: 'Check "ceph df detail", then raise the quota, add OSDs or delete data.',
  },
  error: {
    present: has('errors'),
    past: did('had errors'),
    resolved: has('no more errors'),
    step: DETAIL_STEP,
  },
  degraded: {
    present: has('lost redundancy'),
    past: did('lacked redundancy'),
    resolved: is('fully redundant again'),
    step: DETAIL_STEP,
  },
  unread: {
    present: is('in an unknown state'),
    past: was('in an unknown state'),
    resolved: is('reporting its health again'),
    step: 'Check the managers with "ceph status", and their URLs with "rollcall doctor".',
  },
};

const STALE_STEP =
  'Check "ceph status". Managers stop collecting if I/O has stopped or they have lost the monitors.';

const conditionOf = (problem: Described): Condition => CONDITIONS[textParam(problem, 'condition')] ?? WARNING;

/** Lost redundancy adds nothing while I/O is stopped. */
export const isOutweighed = ({ code, params }: Described, open: readonly Described[]): boolean =>
  code === 'ceph-health' &&
  params.condition === 'degraded' &&
  open.some((each) => each.code === code && each.params.condition === 'stopped');

const explains = (cause: ProblemRecord, problem: ProblemRecord): boolean =>
  cause.since.atMs <= problem.since.atMs &&
  (cause.code === 'ceph-health'
    ? isOpenProblem(cause) && isOutweighed(problem, [cause])
    : isMemberOutage(cause) && !cause.planned && problem.since.atMs <= (cause.end?.atMs ?? Infinity));

export const cephHealth: ProblemKind = {
  ...fromSensor('ceph-health'),
  // Stopped I/O, and values that can hide it, are news even during an outage. An outage that has ended explains the
  // recovery that follows it.
  causedBy: (problem, others) =>
    problem.level === 'critical' || problem.params.condition === 'error' || problem.params.isStale === true
      ? undefined
      : [...others.values()].find((other) => explains(other, problem)),
  notifies: 'uncaused',
  label: 'Ceph',
  name: () => 'Ceph',
  wording: {
    present: (problem) => conditionOf(problem).present,
    past: (problem) => conditionOf(problem).past,
    resolved: (problem) => conditionOf(problem).resolved,
  },
  groupBy: ({ key }) => key,
  sentence({ first }, { snapshot: { problems = [] } }) {
    if (isOutweighed(first, problems.filter(isOpenProblem))) return null;
    const during = first.planned ? ' during maintenance' : '';
    if (first.params.isStale === true)
      return "Ceph's managers respond, but their values have stopped changing.";
    if (first.params.condition === 'unread')
      return `No manager reports the health of Ceph${during} (${textParam(first, 'error')}).`;
    const [pools, checks] = [namesIn(first, 'pools'), namesIn(first, 'checks')];
    const reported = nameList(checks, { max: 6 });
    if (conditionOf(first) === WARNING) return `Ceph reports ${reported}.`;
    const place = pools.length === 0 ? '' : ` in ${pools.length === 1 ? 'pool' : 'pools'} ${nameList(pools)}`;
    return paragraph(
      `Ceph ${conditionOf(first).present[0]}${place}${during}${checks.length === 0 ? '' : ` (${reported})`}.`,
      first.level === 'critical' ? describePoolUsers([first]) : '',
    );
  },
  nextStep: (problem) => (problem.params.isStale === true ? STALE_STEP : conditionOf(problem).step),
};
