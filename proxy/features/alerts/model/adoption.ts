/**
 * Continues the open alerts of versions without incidents. Their keys are coarser than those of problems, so
 * each key becomes a placeholder that the matching findings replace.
 */
import type { IncidentState, TrackedProblem } from '../../../history/stored/incident-state.ts';
import type { Alert } from '../../../wire/alerts.ts';
import type { ProblemSubject } from '../../../wire/incident.ts';
import { DATABASE_KEY } from './causes.ts';
import { CLUSTER, type Finding, PREDICATES } from './findings.ts';
import { type Recipient, concerns } from './routing.ts';
import { createProblem } from './tracking.ts';

export type LegacyAlert = Alert & { keys: readonly string[] };

const PREFIX = 'legacy:';
const SEPARATE_CAUSES = /^(?:pool-full|memory-full|certificate-expiring|slow|evacuat.*)$/;

function legacyKeyOf({ key, cause, subject, severity }: Finding): string {
  if (cause === 'recording') return key;
  if (subject.kind === 'instance') return `hosted/instance/${subject.project}/${subject.name}`;
  if (cause.endsWith('-unavailable')) return `hosted/${key.replace('-unavailable', '')}`;
  const group = SEPARATE_CAUSES.test(cause) ? cause : 'outage';
  if (subject.member !== null) return `${group}/member/${subject.member}`;
  const isBlind = key === DATABASE_KEY || severity === 'unknown' || cause === 'all-offline';
  return `${group}/cluster/${isBlind ? `blind ${severity === 'critical'}` : cause}`;
}

function describeKey(key: string): Pick<Finding, 'subject' | 'cause' | 'label' | 'predicate'> {
  const [group = '', scope, name = ''] = key.split('/');
  if (scope === 'member') {
    const subject: ProblemSubject = { kind: 'member', name, member: name };
    if (group === 'outage')
      return { subject, cause: 'member-down', label: name, predicate: 'is unavailable' };
    const predicate = group === 'pool-full' ? 'is low on storage' : (PREDICATES[group] ?? 'is unhealthy');
    return { subject, cause: group, label: name, predicate };
  }
  return { subject: CLUSTER, cause: group, label: 'The problem reported earlier', predicate: 'is active' };
}

export function placeholdersOf(
  alerts: readonly LegacyAlert[],
  nowMs: number,
): Pick<IncidentState, 'problems' | 'alerts'> {
  const problems = new Map<string, TrackedProblem>();
  for (const { keys, level, beganAtMs } of alerts) {
    for (const key of keys) {
      const since = { atMs: beganAtMs, witnessed: true };
      const severity = level === 'ok' || key.includes('/member/') ? 'degraded' : level;
      const problem = createProblem({ ...describeKey(key), key: PREFIX + key, severity, since }, nowMs);
      const opened = { isOpen: true, firstSeenMs: beganAtMs, revision: 1, alertedRevision: 1 };
      problems.set(key, { ...problem, ...opened, status: 'unobserved' });
    }
  }
  return {
    problems: [...problems.values()],
    alerts: alerts.map((alert) => ({
      ...alert,
      keys: alert.keys.map((key) => PREFIX + key),
      channels: null,
      lastEndMs: 0,
    })),
  };
}

/** Marks the channels that the older version notified, which are not known when its alerts are loaded. */
export function assignChannels(state: IncidentState, channels: readonly Recipient[]): IncidentState {
  if (state.alerts.every((alert) => alert.channels !== null)) return state;
  const recipients = ({ level, members }: Alert): Recipient[] =>
    channels.filter(
      (channel) =>
        (channel.clusters?.includes(state.cluster) ?? true) &&
        (channel.levels?.includes(level) ?? true) &&
        (channel.members?.some((member) => members.includes(member)) ?? true),
    );
  return {
    ...state,
    introducedTo: [...new Set(state.alerts.flatMap(recipients))].map(({ name }) => name),
    problems: state.problems.map((problem) => {
      const told = new Set(state.alerts.filter(({ keys }) => keys.includes(problem.key)).flatMap(recipients));
      const notified = [...told].filter((channel) =>
        concerns({ ...channel, levels: null }, state.cluster, problem),
      );
      return { ...problem, notified: notified.map(({ name }) => ({ channel: name, revision: 1 })) };
    }),
    alerts: state.alerts.map((alert) => ({
      ...alert,
      channels: recipients(alert)
        .filter(
          ({ type }) => type === 'webhook' || (type === 'alertmanager' && alert.id !== state.incident?.id),
        )
        .map(({ name }) => name),
    })),
  };
}

export function replacePlaceholders(
  state: IncidentState,
  findings: ReadonlyMap<string, Finding>,
): IncidentState {
  if (!state.problems.some(({ key }) => key.startsWith(PREFIX))) return state;
  const tracked = new Set(state.problems.map(({ key }) => key));
  const untracked = [...findings.values()].filter(({ key }) => !tracked.has(key));
  const matches = Map.groupBy(untracked, (finding) => PREFIX + legacyKeyOf(finding));
  const replace = (problem: TrackedProblem): TrackedProblem[] =>
    matches.get(problem.key)?.map(({ key, subject, cause, severity, label, predicate }) => ({
      ...problem,
      key,
      subject,
      cause,
      severity,
      label,
      predicate,
    })) ?? [problem];
  return {
    ...state,
    problems: state.problems.flatMap(replace),
    alerts: state.alerts.map((alert) => ({
      ...alert,
      keys: alert.keys.flatMap((key) => matches.get(key)?.map((finding) => finding.key) ?? key),
    })),
  };
}
