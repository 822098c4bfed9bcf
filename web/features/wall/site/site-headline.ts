/** States the status of a whole site while no problem needs the panel. */

import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { nameList } from '~domain/problems/phrases.ts';
import { inOrderOfAttention } from '~domain/verdict/attention.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { styleOfProblem } from '#web/lib/status/cluster-style.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { nounFor } from '../wall-summary.ts';

export type SiteHeadline = { shape: StatusShapeKind; title: string; detail: string };

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

const are = (count: number, noun: string): string =>
  `${formatCount(count)} ${count === 1 ? `${noun} is` : `${noun}s are`}`;

function countMembers(clusters: readonly ClusterSummary[], state: StatusShapeKind): number {
  const groups = clusters.flatMap(({ memberGroups = [] }) => memberGroups);
  return (
    groups.flatMap(({ members }) => members).filter((each) => each.state === state).length +
    sumOf(
      groups.flatMap(({ omitted = [] }) => omitted).map((each) => (each.state === state ? each.count : 0)),
    )
  );
}

function describeInstances(clusters: readonly ClusterSummary[]): string[] {
  const counts = clusters.flatMap(({ usage }) => usage?.running ?? []);
  const uncounted = clusters.filter(
    ({ level, usage }) => level === 'ok' && typeof usage?.running !== 'number',
  );
  return [
    ...(counts.length > 0 ? [`${are(sumOf(counts), 'instance')} running.`] : []),
    ...(uncounted.length > 0 ? [`Rollcall does not see the instances of ${namesOf(uncounted)}.`] : []),
  ];
}

const namesOf = (clusters: readonly ClusterSummary[]): string =>
  clusters.length > 2
    ? `${clusters.length} ${nounFor(clusters)}`
    : nameList(clusters.map(({ name }) => name));

export function siteHeadline(clusters: readonly ClusterSummary[]): SiteHeadline {
  const total = sumOf(clusters.map(({ memberCount }) => memberCount));
  const { cutOff = [], reached = [] } = Object.groupBy(clusters, ({ problems = [] }) =>
    problems.some(({ standing }) => standing.outage === 'unreachable') ? 'cutOff' : 'reached',
  );
  const down = countMembers(reached, 'offline') + sumOf(cutOff.map(({ memberCount }) => memberCount));
  const evacuated = countMembers(reached, 'evacuated');
  const online = countMembers(clusters, 'online') + countMembers(clusters, 'attention');
  const unknown = [
    ...reached.filter(({ level, problems }) => level === 'unknown' || (level !== 'ok' && !problems)),
    // A cluster that was never read adds no servers to the count.
    ...cutOff.filter(({ memberCount }) => memberCount === 0),
  ];
  const faulty = [...cutOff, ...reached.filter((each) => !unknown.includes(each))];
  const problems = inOrderOfAttention(faulty).map(({ problem }) => problem);
  const detail = [
    ...(unknown.length > 0 ? [`No current data from ${namesOf(unknown)}.`] : []),
    ...(evacuated > 0 ? [`${are(evacuated, 'server')} in maintenance.`] : []),
    ...describeInstances(clusters),
  ].join(' ');
  const ofAll = (count: number): string =>
    `${formatCount(count)} of ${formatCount(total)} servers ${count === 1 ? 'is' : 'are'}`;

  const [first, ...others] = problems;
  if (first !== undefined) {
    const instances = sumOf(problems.map(({ standing }) => standing.instances ?? 0));
    const rest =
      instances > 0 ? `${are(instances, 'instance')} affected` : `${are(problems.length, 'problem')} open`;
    const isAnyDown = [first, ...others].some((each) => styleOfProblem(each).shape === 'offline');
    return {
      shape: isAnyDown ? 'offline' : styleOfProblem(first).shape,
      // The servers of an unreachable cluster may be running behind a failed network.
      title: down > 0 ? `${ofAll(down)} ${cutOff.length > 0 ? 'unreachable' : 'down'}` : rest,
      detail,
    };
  }
  const shape = unknown.length > 0 ? 'unknown' : evacuated > 0 ? 'evacuated' : 'online';
  const isComplete = online === total && unknown.length === 0;
  const all = total === 2 ? 'Both servers are' : `All ${formatCount(total)} servers are`;
  return { shape, title: total === 0 ? 'No data yet' : `${isComplete ? all : ofAll(online)} online`, detail };
}
