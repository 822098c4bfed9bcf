/** Follows the links of every incident, and compares the dashboard there with what the link says. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { UNREACHABLE_KEY, memberDownKey } from '#core/domain/problems/record.ts';
import { formatRfc3339 } from '#core/domain/text/rfc3339.ts';
import type { ClusterResponse } from '#core/wire/api.ts';
import type { InstancesResponse } from '#core/wire/detail.ts';
import type { IncidentResponse, IncidentsResponse, Problem } from '#core/wire/incident.ts';
import type { ReviewLogEntry, ReviewResponse } from '#core/wire/review.ts';

export type FollowedLink = { says: string; at: string; shows: string; isTrue: boolean };

type Dashboard = ClusterResponse & { instances: InstancesResponse['value'] };
type Link = { says: string; atMs: number | null | undefined; holds(dashboard: Dashboard): boolean };

const isInBand = ({ briefing }: Dashboard, key: string): boolean =>
  briefing.some(({ problems }) => problems.includes(key));
const isOpen = ({ snapshot: { problems = [] } }: Dashboard, key: string): boolean =>
  problems.some((each) => each.key === key && each.end === undefined);
const isFoundAfterward = ({ cause }: Problem): boolean => cause === 'rebooted' || cause === 'cluster-down';

function showsStart(dashboard: Dashboard, problem: Problem): boolean {
  const { key, subject } = problem;
  if (!isFoundAfterward(problem)) return isOpen(dashboard, key) && isInBand(dashboard, key);
  // Rollcall did not see the host go down. It can show only the rest of the outage, or the reboot as an activity.
  return (
    [memberDownKey(subject.member), UNREACHABLE_KEY].some((each) => isOpen(dashboard, each)) ||
    dashboard.changes.some(({ kind, member }) => kind === 'reboot' && member === (subject.member ?? member))
  );
}

function showsEnd(dashboard: Dashboard, problem: Problem): boolean {
  const key = isFoundAfterward(problem) ? memberDownKey(problem.subject.member) : problem.key;
  return dashboard.verdict.level !== 'unknown' && !isOpen(dashboard, key);
}

function showsRunning({ instances, briefing }: Dashboard, text: string): boolean {
  const words = text.split(/,? /);
  const named = (instances ?? []).filter((each) => words.includes(qualifiedName(each)));
  const affected = briefing
    .flatMap((item) => item.instances)
    .flatMap((group) => (group.endedAtMs === null ? group.instances.map(qualifiedName) : []));
  return (
    named.length > 0 &&
    named.every((each) => each.status === 'Running' && !affected.includes(qualifiedName(each)))
  );
}

function showsEntry(dashboard: Dashboard, entry: ReviewLogEntry, incident: IncidentResponse): boolean {
  if (/running again|^The cluster restarted/.test(entry.text)) return showsRunning(dashboard, entry.text);
  const shows = entry.level === 'ok' || entry.level === null ? showsEnd : showsStart;
  return incident.problems.every((each) => !entry.problems.includes(each.key) || shows(dashboard, each));
}

function linksOf(
  incident: IncidentResponse,
  { earlierChanges = [], log = [], moments, toMs }: ReviewResponse,
): Link[] {
  const { problems, severity, endedAtMs } = incident;
  const isHealthy = (dashboard: Dashboard): boolean =>
    dashboard.moment?.state === 'recorded' &&
    dashboard.verdict.level === 'ok' &&
    problems.every(({ key }) => !isOpen(dashboard, key));
  // Losing the whole cluster has the level `unknown`, but nothing is worse.
  const isWorst = (dashboard: Dashboard): boolean =>
    isInBand(dashboard, UNREACHABLE_KEY) ||
    problems.some(
      (each) =>
        (each.severity === severity || problems.some(isFoundAfterward)) && showsStart(dashboard, each),
    );
  const wasNeverShown = moments?.duringAtMs === null && problems.every(isFoundAfterward);
  return [
    ...earlierChanges.map((entry): Link => ({
      says: entry.text,
      atMs: entry.visibleAtMs,
      holds: ({ changes, events, snapshot }) =>
        [...changes, ...events].some(({ atMs }) => atMs === entry.atMs) ||
        snapshot.operations.some(({ updatedAtMs }) => updatedAtMs === entry.atMs),
    })),
    ...log.map((entry): Link => ({
      says: entry.text,
      atMs: entry.visibleAtMs,
      holds: (dashboard) => showsEntry(dashboard, entry, incident),
    })),
    { says: 'Before', atMs: moments?.beforeAtMs, holds: isHealthy },
    ...(wasNeverShown ? [] : [{ says: 'During', atMs: moments?.duringAtMs, holds: isWorst }]),
    ...(endedAtMs === null
      ? []
      : [
          { says: 'After', atMs: moments?.afterAtMs, holds: isHealthy },
          { says: 'The end of the report', atMs: toMs, holds: isHealthy },
        ]),
  ];
}

/** `read` returns the body of a GET request. */
export async function followLinks(
  cluster: string,
  read: (path: string) => Promise<string>,
): Promise<FollowedLink[]> {
  const base = `/api/clusters/${cluster}`;
  const follow = async ({ says, atMs, holds }: Link): Promise<FollowedLink> => {
    if (typeof atMs !== 'number') return { says, at: 'no time', shows: '', isTrue: false };
    const at = formatRfc3339(atMs);
    const view: ClusterResponse = JSON.parse(await read(`${base}?at=${at}`));
    const { value: instances }: InstancesResponse = JSON.parse(await read(`${base}/instances?at=${at}`));
    const shows = view.briefing.map(({ title }) => title).join('; ');
    return { says, at, shows, isTrue: holds({ ...view, instances }) };
  };
  const { items }: IncidentsResponse = JSON.parse(await read('/api/incidents'));
  const followed: FollowedLink[] = [];
  for (const { id } of items) {
    const incident: IncidentResponse = JSON.parse(await read(`/api/incidents/${id}`));
    const review: ReviewResponse = JSON.parse(await read(`${base}/review?incident=${id}`));
    for (const link of linksOf(incident, review)) followed.push(await follow(link));
  }
  return followed;
}
