/** Lists the lanes below the cluster-wide rows. */

import { qualifiedName } from '~domain/instances/instance-name.ts';
import { totalInstances } from '~domain/instances/instance.ts';
import { followName, nameAt } from '~domain/members/renames.ts';
import { overlaps } from '~domain/problems/interval.ts';
import { instanceDowntime, wasLost } from '~domain/summary/downtime.ts';
import type { Length } from '~domain/summary/incident-span.ts';
import { counted } from '~domain/summary/phrases.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import type { InstanceSpans } from '~wire/instance-history.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { MemberRename } from '~wire/series.ts';
import type { Member } from '~wire/snapshot.ts';
import { toSpanIntervals } from '#web/core/components/instances/span-states.ts';
import { type LaneStates, statusState } from '#web/core/components/lanes/lane-states.ts';
import { type Lane, laneProbeLabel, laneProbeShape } from '#web/core/components/lanes/member-lanes.ts';
import { type TimelineFilter, includesKind } from '#web/features/review/url/timeline-filter.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { type Bounds, within } from '#web/lib/time/intervals.ts';
import type { TimelineEvent } from '../events/timeline-event.ts';

export type SubjectLane = {
  key: string;
  name: string;
  subject: ProblemSubject;
  formerNames?: InstanceSpans['instances'][number]['formerNames'];
  /** The member that an instance is on at the end of its spans. */
  isNowOn?: string | null;
  /** Set if the lane shows one source of a member's state, or counts its other instances. */
  evidence?: string;
  /** Set if the lane only names the member of the lanes below it. */
  isHeading?: boolean;
  hasLeft?: boolean;
  states: LaneStates;
  /** The time in the visible range for which the subject was down. */
  downtime?: Length;
  /** Set for an instance that was removed with its member in the visible range. */
  isLost?: boolean;
  events: readonly TimelineEvent[];
};

/** A lane has the last name of its subject, but a link to an earlier time needs the name of that time. */
export function subjectAt(
  { subject, formerNames }: SubjectLane,
  renames: readonly MemberRename[],
  atMs: number,
): ProblemSubject {
  const former = formerNames?.findLast(({ toMs }) => atMs < toMs);
  const member = subject.member && (nameAt(renames, subject.member, Infinity, atMs) ?? subject.member);
  if (subject.kind === 'member') return { ...subject, name: member, member };
  return { ...subject, ...(former && { project: former.project, name: former.name }), member };
}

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
  courseOf: (own: readonly ProblemRecord[]) => Pick<SubjectLane, 'states' | 'downtime'>,
): SubjectLane[] {
  return [...Map.groupBy(problems, ({ subject }) => `${subject.kind}/${nameOf(subject)}`)]
    .flatMap(([key, own]) => {
      const subject = own.findLast((each) => overlaps(each, fromMs, toMs))?.subject;
      if (subject === undefined || subject.kind === 'member' || subject.kind === 'cluster') return [];
      return { key, name: nameOf(subject), subject, ...courseOf(own), events: [] };
    })
    .toSorted((a, b) => compareNatural(a.key, b.key));
}

/** Returns a lane for each instance that was down within `bounds`. Its open span lasts until `liveUntilMs`. */
export function instanceLanes(
  loaded: InstanceSpans | undefined,
  bounds: Bounds,
  liveUntilMs: number | null,
  renames: readonly MemberRename[] = [],
): SubjectLane[] {
  return (loaded?.instances ?? []).flatMap(({ project, name, spans, formerNames }): SubjectLane[] => {
    const current = spans.map((span, index) =>
      index === spans.length - 1 ? { ...span, toMs: Math.max(span.toMs, liveUntilMs ?? 0) } : span,
    );
    const outage = within(current, bounds).findLast(({ condition }) => condition === 'down');
    if (outage === undefined) return [];
    const member = outage.member && followName(renames, outage.member, outage);
    const subject = { kind: 'instance', name, project, member } as const;
    const label = nameOf(subject);
    return [
      {
        key: `instance/${label}`,
        name: label,
        subject,
        ...(formerNames && { formerNames }),
        isNowOn: spans.at(-1)?.member ?? null,
        states: toSpanIntervals(current),
        downtime: instanceDowntime(current, bounds),
        ...(wasLost(spans, bounds) && { isLost: true }),
        events: [],
      },
    ];
  });
}

/** Omits the problems that an instance had under an earlier name, if it has a lane under its last one. */
export function withoutRenamed(
  problems: readonly ProblemRecord[],
  loaded: InstanceSpans | undefined,
): ProblemRecord[] {
  const periods = (loaded?.instances ?? []).flatMap(({ spans, formerNames = [] }) =>
    formerNames.filter((period) => within(spans, period).some(({ condition }) => condition === 'down')),
  );
  return problems.filter(
    (problem) =>
      problem.subject.kind !== 'instance' ||
      !periods.some(
        (each) =>
          qualifiedName(each) === nameOf(problem.subject) && overlaps(problem, each.fromMs, each.toMs),
      ),
  );
}

/** With more lanes between them, the members of one outage would not fit on a screen together. */
const MAX_NESTED_LANES = 20;

/**
 * Lists each lane after those of its member. Lanes whose member is not shown come last. Too many lanes of several
 * members follow all members instead, under a heading for each.
 */
export function underMembers(members: readonly SubjectLane[], others: readonly SubjectLane[]): SubjectLane[] {
  const groups = [...Map.groupBy([...members, ...others], ({ subject }) => subject.member)];
  const hosts = new Set(others.map(({ subject }) => subject.member));
  if (others.length <= MAX_NESTED_LANES || hosts.size === 1) return groups.flatMap(([, own]) => own);
  const hosted = groups.flatMap(([name, own]): SubjectLane[] => {
    const lanes = own.filter((lane) => !members.includes(lane));
    if (name === null || lanes.length === 0) return lanes;
    const subject = { kind: 'member', name, member: name } as const;
    const heading = {
      key: `on/${name}`,
      name,
      subject,
      evidence: 'Instances and resources',
      isHeading: true,
    };
    return [{ ...heading, states: [], events: [] }, ...lanes];
  });
  return [...members, ...hosted];
}

/** Returns a line that counts a member's other instances, for each member that has lanes of instances. */
export function countLanes(members: readonly Member[], down: readonly SubjectLane[]): SubjectLane[] {
  return members.flatMap(({ server_name: name, vitals: { instances } }): SubjectLane[] => {
    if (instances === null || down.every(({ subject }) => subject.member !== name)) return [];
    const count = totalInstances(instances) - down.filter(({ isNowOn }) => isNowOn === name).length;
    const subject = { kind: 'member', name, member: name } as const;
    const evidence = `${counted(count, 'other')}, no outage seen`;
    return count > 0 ? [{ key: `others/${name}`, name, subject, evidence, states: [], events: [] }] : [];
  });
}
