/** Decides which problems concern a channel, and which are silenced. */
import type { AlertChannel } from '../../../config/config.ts';
import { memberDownKey } from '../../../domain/problems/record.ts';
import type { TrackedProblem } from '../../../history/stored/incident-state.ts';
import type { AlertMessage, Silence } from '../../../wire/alerts.ts';
import { isTotalOutage } from './seriousness.ts';
import { activeSilences } from './silences.ts';

export type Recipient = Pick<
  AlertChannel,
  'name' | 'type' | 'levels' | 'clusters' | 'members' | 'extraKinds'
>;

export const accepts = ({ type, extraKinds }: Recipient, kind: AlertMessage['kind']): boolean =>
  type !== 'webhook' || extraKinds.some((extra) => extra === kind);

/** A problem without a member concerns every member. */
export function concerns(
  { levels, clusters, members }: Recipient,
  cluster: string,
  problem: TrackedProblem,
): boolean {
  const { member } = problem.subject;
  return (
    (clusters === null || clusters.includes(cluster)) &&
    (members === null || member === null || members.includes(member)) &&
    (levels === null ||
      levels.includes(problem.severity) ||
      (levels.includes('critical') && isTotalOutage(problem)))
  );
}

/** PagerDuty and Alertmanager treat every message as a problem, and a filter for severe problems excludes news. */
export function wantsAnnouncement(channel: Recipient, cluster: string, member: string | null): boolean {
  const { type, levels, clusters, members } = channel;
  return (
    type !== 'pagerduty' &&
    type !== 'alertmanager' &&
    accepts(channel, 'maintenance') &&
    (type === 'webhook' || levels === null || levels.includes('degraded')) &&
    (clusters === null || clusters.includes(cluster)) &&
    (members === null || member === null || members.includes(member))
  );
}

/** A member's silence also covers what its problems have caused. A quorum loss has no single cause. */
export function markSilenced<T extends TrackedProblem>(
  problems: readonly T[],
  silences: readonly Silence[],
  cluster: string,
  nowMs: number,
): T[] {
  const active = activeSilences(silences, cluster, nowMs);
  const members = new Map(problems.map(({ key, subject }) => [key, subject.member]));
  const isSilenced = ({ subject, causedBy = '' }: TrackedProblem): boolean =>
    active.some(({ member, instance }) =>
      instance === undefined
        ? member === null ||
          member === subject.member ||
          member === members.get(causedBy) ||
          causedBy === memberDownKey(member)
        : subject.kind === 'instance' &&
          subject.name === instance.name &&
          subject.project === instance.project,
    );
  return problems.map((problem) => ({ ...problem, isSilenced: isSilenced(problem) }));
}
