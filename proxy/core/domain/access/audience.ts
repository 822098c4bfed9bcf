/**
 * What a client may read of a cluster's live state. A display link gets only what the wall needs. The rest is
 * emptied, so that the schemas are the same for everyone.
 */

import type { Action } from '#core/wire/action.ts';
import type { Assessment } from '#core/wire/briefing.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { ClusterView, Delta } from '#core/wire/delta.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import type { ProblemParams } from '#core/wire/problem-params.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { SessionViewer } from '#core/wire/session.ts';
import type { ClusterSnapshot, Member, SnapshotFrame } from '#core/wire/snapshot.ts';
import { wallRuns } from '../activity/wall-runs.ts';
import { assessmentOf } from '../briefing/assessment.ts';
import { isFaultItem } from '../briefing/statement.ts';

export type Audience = {
  name: 'user' | 'display';
  view(view: ClusterView): ClusterView;
  delta(delta: Delta): Delta;
  /** Takes the complete snapshot, so that every audience gets the same sentences. */
  assessment(snapshot: ClusterSnapshot): Assessment;
};

export const USER: Audience = {
  name: 'user',
  view: (view) => view,
  delta: (delta) => delta,
  assessment: assessmentOf,
};

export const DISPLAY: Audience = {
  name: 'display',
  view: ({ seq, snapshot, changes, flapping }) => ({
    seq,
    snapshot: { ...wallFrame(snapshot), ...wallLists(snapshot) },
    changes: lastChangeTime(changes),
    events: [],
    flapping,
  }),
  delta: (delta) => ({
    ...delta,
    ...wallLists(delta),
    frame: wallFrame(delta.frame),
    changes: lastChangeTime(delta.changes),
    events: [],
  }),
  assessment(snapshot) {
    const { verdict, briefing } = assessmentOf(snapshot);
    const shown = briefing.filter((item, index) => index === 0 || isFaultItem(item));
    return {
      verdict: { ...verdict, reasons: verdict.reasons.slice(0, 1) },
      briefing: shown.map(({ byMember: _byMember, ...item }) => ({ ...item, evidence: [] })),
    };
  },
};

export const audienceOf = (viewer: Pick<SessionViewer, 'by'> | undefined): Audience =>
  viewer?.by === 'display' ? DISPLAY : USER;

function wallFrame(frame: SnapshotFrame): SnapshotFrame {
  const { trust, actions, endedMaintenanceRun: ended } = frame;
  const { uiUrl: _uiUrl, ...cluster } = frame.cluster;
  const grant = trust.grant && { ...trust.grant, projects: [], groups: [], identity: '' };
  const runs = actions && wallRuns(actions, frame.observedAtMs);
  return {
    ...frame,
    cluster,
    groups: [],
    pools: [],
    certificates: { clientNotAfterMs: null, serverNotAfterMs: null },
    trust: { pin: null, grant, others: [] },
    ...(runs && { actions: runs.map((run) => ({ ...run, action: wallAction(run.action), message: null })) }),
    ...(ended && { endedMaintenanceRun: { ...ended, by: null } }),
  };
}

function wallAction(action: Action): Action {
  if (action.kind === 'edit-member') return { kind: action.kind, member: action.member };
  return 'description' in action ? { ...action, description: '' } : action;
}

type Lists = Pick<ClusterSnapshot, 'members' | 'problems' | 'instanceProblems'>;

const wallLists = ({ members, problems, instanceProblems }: Lists) => ({
  members: members.map(wallMember),
  operations: [],
  warnings: [],
  ...(problems && { problems: problems.map(wallProblem) }),
  ...(instanceProblems && { instanceProblems: instanceProblems.map(wallInstanceProblem) }),
});

const wallMember = ({ host: _host, maintenance, ...member }: Member): Member => ({
  ...member,
  description: '',
  config: {},
  groups: [],
  ...(maintenance && { maintenance: { ...maintenance, by: null } }),
});

const wallProblem = ({ params, worst, ...problem }: ProblemRecord): ProblemRecord => ({
  ...problem,
  params: wallParams(params),
  ...(worst && { worst: { ...worst, params: wallParams(worst.params) } }),
});

/** These decide the status of a member that is cut off. The others only fill in sentences. */
const wallParams = ({ hidden = null, wasRefused = null }: ProblemParams): ProblemParams => ({
  hidden,
  wasRefused,
});

const wallInstanceProblem = ({
  operation: _operation,
  failedStart: _start,
  ...problem
}: InstanceProblem): InstanceProblem => problem;

/** A dimmed wall wakes up for any change. */
const lastChangeTime = (changes: readonly RecordedChange[]): RecordedChange[] =>
  changes.slice(0, 1).map((change) => ({ ...change, member: null, before: null, after: null, note: null }));
