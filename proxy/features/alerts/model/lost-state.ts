/**
 * Rebuilds an unreadable incident state from its open alerts. Their problems have only a key, until a record
 * describes them.
 */

import { CLUSTER } from '#core/domain/problems/kind.ts';
import type { StoredAlert } from '#core/history/stored/alert-records.ts';
import type { IncidentState, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Alert } from '#core/wire/alerts.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { type Recipient, concerns } from './routing.ts';
import { createProblem, descriptionOf, hasKind, severityOf } from './tracked-problem.ts';

/** An alert needs a problem in order to end. */
const keysOf = ({ id, problems = [] }: StoredAlert): string[] => (problems.length > 0 ? problems : [id]);

export function placeholdersOf(
  alerts: readonly StoredAlert[],
  nowMs: number,
): Pick<IncidentState, 'problems' | 'alerts'> {
  const problems = new Map<string, TrackedProblem>();
  for (const alert of alerts) {
    const { level, beganAtMs } = alert;
    for (const key of keysOf(alert)) {
      const description = { key, subject: CLUSTER, cause: 'unknown', code: '', params: {} };
      const since = { atMs: beganAtMs, witnessed: true };
      const problem = createProblem(description, level === 'ok' ? 'degraded' : level, since, nowMs);
      const opened = { isOpen: true, firstSeenMs: beganAtMs, revision: 1, alertedRevision: 1 };
      problems.set(key, { ...problem, ...opened, status: 'unobserved' });
    }
  }
  return {
    problems: [...problems.values()],
    alerts: alerts.map((stored) => {
      const { problems: _problems, ...alert } = stored;
      return { ...alert, keys: keysOf(stored), endedKeys: [], channels: null, lastEndMs: 0 };
    }),
  };
}

export function withDescriptions(state: IncidentState, records: readonly ProblemRecord[]): IncidentState {
  if (state.problems.every(hasKind)) return state;
  const describe = (problem: TrackedProblem): TrackedProblem => {
    const record = hasKind(problem) ? undefined : records.find(({ key }) => key === problem.key);
    return record ? { ...problem, ...descriptionOf(record), severity: severityOf(record) } : problem;
  };
  return { ...state, problems: state.problems.map(describe) };
}

/** Marks the channels that were notified, which the alerts do not say. */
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
        concerns({ ...channel, levels: null }, problem, { ...state, situation: null }),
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
