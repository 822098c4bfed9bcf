import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { followName, underLastNames } from '~domain/members/renames.ts';
import { unreachablePeriods } from '~domain/summary/unreachable.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import type { InstanceSpans } from '~wire/instance-history.ts';
import type { ReviewLane } from '~wire/review.ts';
import type { StatusHistory } from '~wire/series.ts';
import { rangeStatusHistoryQuery } from '#web/core/api/history-queries.ts';
import { instanceSpansQuery } from '#web/core/api/instance-queries.ts';
import { toSpanIntervals } from '#web/core/components/instances/span-states.ts';
import { type LaneStates, memberStates, problemsByMember } from '#web/core/components/lanes/lane-states.ts';
import { endLane, lanesOf, silencesOf } from '#web/core/components/lanes/member-lanes.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { type Bounds, endedAt, toIntervals } from '#web/lib/time/intervals.ts';
import { SHAPE_LABELS, courseOf, previewOf } from './lane-course.ts';

export type Course = ReviewLane & { states: LaneStates };

/** The names are part of a URL. Further instances have only their bars. */
const MAX_INSTANCES = 40;

/** Pools and networks have no record of being healthy. */
function recordedStates(
  { kind, name, project = 'default' }: ProblemSubject,
  history: StatusHistory | undefined,
  spans: InstanceSpans | undefined,
  during: Bounds,
): LaneStates {
  if (kind === 'instance')
    return toSpanIntervals(
      spans?.instances.find((each) => each.name === name && each.project === project)?.spans ?? [],
    );
  if (history === undefined || kind === 'pool' || kind === 'network') return [];
  const { toMs, levels, problems = [], renames = [] } = history;
  if (name === null)
    return endedAt(
      toIntervals(levels, ({ level }) => LEVEL_STYLES[level]),
      LEVEL_STYLES.unknown,
      toMs,
      toMs,
    );
  const lastName = followName(renames, name, during);
  if (lastName === null) return [];
  const lane = endLane(lanesOf(history)(lastName), { lxdMs: toMs, probeMs: toMs }, toMs);
  // The instances that a member waits for have their own lanes.
  const own = underLastNames(problems, renames).filter(({ code }) => code !== 'workload-down');
  return memberStates(lane, problemsByMember(own)(lastName), toMs, (_problem, shape) => SHAPE_LABELS[shape]);
}

function unreachableTime({ kind, name }: ProblemSubject, history: StatusHistory | undefined): Bounds[] {
  if (history === undefined || (kind !== 'cluster' && kind !== 'member')) return [];
  const periods = name === null ? unreachablePeriods(history) : silencesOf(lanesOf(history)(name));
  return periods.map(({ fromMs, toMs }) => ({ fromMs, toMs: Math.min(toMs, history.toMs) }));
}

/** Adds the states around the incident to its lanes. Until these have been read, a lane has only its bars. */
export function useCourses(
  cluster: string,
  lanes: readonly ReviewLane[],
  range: Bounds,
  endMs: number,
): Course[] {
  const names = [...new Set([...previewOf(lanes), ...lanes])]
    .flatMap(({ subject: { kind, name, project = 'default' } }) =>
      kind === 'instance' && name !== null ? qualifiedName({ project, name }) : [],
    )
    .slice(0, MAX_INSTANCES);
  const { data: history } = useQuery({
    ...rangeStatusHistoryQuery(cluster, { ...range, tail: null }),
    enabled: lanes.some(({ subject }) => subject.kind === 'member' || subject.kind === 'cluster'),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  const { data: spans } = useQuery({
    ...instanceSpansQuery(cluster, range, names),
    enabled: names.length > 0,
    placeholderData: keepPreviousData,
  });
  return useMemo(
    () =>
      lanes.map((lane) => ({
        ...lane,
        states: courseOf(
          lane.bars,
          recordedStates(lane.subject, history, spans, {
            fromMs: lane.bars[0]?.fromMs ?? endMs,
            toMs: lane.bars.at(-1)?.toMs ?? endMs,
          }),
          endMs,
          unreachableTime(lane.subject, history),
        ),
      })),
    [lanes, history, spans, endMs],
  );
}
