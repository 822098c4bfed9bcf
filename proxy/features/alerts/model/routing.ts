/** Decides which problems concern a channel, and which are silenced. */

import type { AlertChannel } from '#core/config/config.ts';
import { isTotalOutage } from '#core/domain/account/seriousness.ts';
import { instancesIn, namesIn } from '#core/domain/instances/instance-lists.ts';
import { OUTCOMES } from '#core/domain/instances/workloads.ts';
import { workloadKey } from '#core/domain/problems/kinds/workload.ts';
import { isOfOtherProject } from '#core/domain/problems/project-view.ts';
import { isMemberOutage } from '#core/domain/problems/record.ts';
import { silenceFinder } from '#core/domain/problems/silence.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import { POOL_USERS } from '#core/domain/resources/pool-users.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { AlertMessage, Silence } from '#core/wire/alerts.ts';
import type { Incident } from '#core/wire/incident.ts';
import { activeSilences } from './silences.ts';

export type Recipient = Pick<
  AlertChannel,
  'name' | 'type' | 'levels' | 'clusters' | 'members' | 'projects' | 'extraKinds'
>;

export const accepts = ({ type, extraKinds }: Recipient, kind: AlertMessage['kind']): boolean =>
  type !== 'webhook' || extraKinds.some((extra) => extra === kind);

/** `problems` are the others of the incident. `situation` is null if the change did not come from a snapshot. */
export type Surroundings = {
  cluster: string;
  problems: readonly TrackedProblem[];
  situation: Situation | null;
};

const LISTS = [...OUTCOMES, 'pending', 'unread'];

type Affecting = Pick<TrackedProblem, 'key' | 'subject' | 'code' | 'params' | 'severity'>;

/** If Rollcall cannot tell whose instances a problem affects, it may affect those of any project. */
export function affects(
  problem: Affecting,
  projects: readonly string[],
  { problems, situation }: { problems: readonly Affecting[]; situation: Situation | null },
): boolean {
  const { subject, code, params, severity } = problem;
  const listsAny = (each: Affecting): boolean =>
    LISTS.some((list) => instancesIn(each, list, projects).count > 0);
  if (isOfOtherProject(subject, projects)) return false;
  if (subject.kind === 'instance') return true;
  if (
    code === 'pool-unavailable' ||
    code === 'network-unavailable' ||
    code === 'pool-unreadable' ||
    POOL_USERS in params
  )
    return (
      params.projects === undefined || namesIn(problem, 'projects').some((each) => projects.includes(each))
    );
  if (subject.kind === 'cluster') return severity !== 'degraded' || listsAny(problem);
  if (!isMemberOutage(problem) && code !== 'healed') return listsAny(problem);
  const workloads = problems.filter(({ key }) => key === workloadKey(subject.member));
  return workloads.length > 0
    ? workloads.some(listsAny)
    : situation?.snapshot.rings.instances.status !== 'ok';
}

/** A problem without a member concerns every member. */
export function concerns(
  { levels, clusters, members, projects }: Recipient,
  problem: TrackedProblem,
  surroundings: Surroundings,
): boolean {
  const { member } = problem.subject;
  return (
    (clusters === null || clusters.includes(surroundings.cluster)) &&
    (members === null || member === null || members.includes(member)) &&
    (projects === null || affects(problem, projects, surroundings)) &&
    (levels === null ||
      levels.includes(problem.severity) ||
      (levels.includes('critical') && isTotalOutage(problem)))
  );
}

/** PagerDuty and Alertmanager treat every message as a problem, and a filter for severe problems or for projects excludes news. */
export function wantsAnnouncement(channel: Recipient, cluster: string, member: string | null): boolean {
  const { type, levels, clusters, members, projects } = channel;
  return (
    projects === null &&
    type !== 'pagerduty' &&
    type !== 'alertmanager' &&
    accepts(channel, 'maintenance') &&
    (type === 'webhook' || levels === null || levels.includes('degraded')) &&
    (clusters === null || clusters.includes(cluster)) &&
    (members === null || member === null || members.includes(member))
  );
}

export function markSilenced<T extends TrackedProblem>(
  problems: readonly T[],
  silences: readonly Silence[],
  cluster: string,
  nowMs: number,
): T[] {
  const silenceOf = silenceFinder(problems, activeSilences(silences, cluster, nowMs));
  return problems.map((problem) => ({ ...problem, isSilenced: silenceOf(problem) !== undefined }));
}

export function withSilence(incident: Incident, silences: readonly Silence[], nowMs: number): Incident {
  const open = incident.problems.filter(({ endedAtMs }) => endedAtMs === null);
  const longestFirst = activeSilences(silences, incident.cluster, nowMs).toSorted((a, b) => b.toMs - a.toMs);
  const silenceOf = silenceFinder(open, longestFirst);
  const [first] = open.flatMap((each) => silenceOf(each) ?? []).toSorted((a, b) => a.toMs - b.toMs);
  if (first === undefined) return incident;
  const coversAll = open.every((each) => each.causedBy !== undefined || silenceOf(each) !== undefined);
  return { ...incident, silence: { by: first.by, toMs: first.toMs, coversAll } };
}
