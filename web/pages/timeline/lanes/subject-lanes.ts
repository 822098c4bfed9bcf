/** Lists the lanes below the cluster-wide rows. */
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { overlaps } from '~domain/problems/interval.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { type Lane, laneProbeLabel, laneProbeShape } from '../../../components/lanes/member-lanes.ts';
import type { Bounds } from '../../../lib/time/intervals.ts';
import { compareNatural } from '../../../lib/text/natural.ts';
import { type TimelineFilter, includesKind } from '../../../url/timeline-filter.ts';
import { type LaneStates, statusState } from './lane-states.ts';
import type { TimelineEvent } from '../events/timeline-event.ts';

export type SubjectLane = {
  key: string;
  name: string;
  subject: ProblemSubject;
  /** Set if the lane shows one source of a member's state. */
  evidence?: string;
  hasLeft?: boolean;
  states: LaneStates;
  events: readonly TimelineEvent[];
};

export function evidenceLanes(
  { key, name, subject }: SubjectLane,
  { status, probe }: Lane,
  filter: TimelineFilter,
): SubjectLane[] {
  const reported = status.map((each) => ({ ...each, value: statusState(each.value) }));
  const probed = probe.map(({ value, ...bounds }) => ({
    ...bounds,
    value: { shape: value === 'absent' ? null : laneProbeShape(value), label: laneProbeLabel(value) },
  }));
  return [
    ...(includesKind(filter, 'status') ? [{ evidence: 'Server status', states: reported }] : []),
    ...(includesKind(filter, 'answers') ? [{ evidence: 'Probe', states: probed }] : []),
  ].map((source) => ({ ...source, key: `${source.evidence}/${key}`, name, subject, events: [] }));
}

/** An instance keeps its lane when it moves, while a pool or network has one for each member. */
function nameOf({ kind, name, project = 'default', member }: ProblemSubject): string {
  const place = kind === 'instance' || member === null ? '' : ` on ${member}`;
  return qualifiedName({ name: name ?? '', project }) + place;
}

/** Returns a lane for each instance, pool and network that has a problem within `bounds`. */
export function resourceLanes(
  problems: readonly ProblemRecord[],
  { fromMs, toMs }: Bounds,
  statesOf: (own: readonly ProblemRecord[]) => LaneStates,
): SubjectLane[] {
  return [...Map.groupBy(problems, ({ subject }) => `${subject.kind}/${nameOf(subject)}`)]
    .flatMap(([key, own]) => {
      const subject = own.findLast((each) => overlaps(each, fromMs, toMs))?.subject;
      if (subject === undefined || subject.kind === 'member' || subject.kind === 'cluster') return [];
      return { key, name: nameOf(subject), subject, states: statesOf(own), events: [] };
    })
    .toSorted((a, b) => compareNatural(a.key, b.key));
}
