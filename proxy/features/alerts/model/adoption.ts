/**
 * Continues the problems that have no record, mostly those of older versions. The keys of versions without
 * incidents are coarser than those of records, so each becomes a placeholder that the matching records replace.
 */

import { causeOf } from '#core/domain/problems/describe.ts';
import { CLUSTER, has, is, was } from '#core/domain/problems/kind.ts';
import { DATABASE_KEY } from '#core/domain/problems/record.ts';
import { CODES, KINDS } from '#core/domain/problems/registry.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import type { IncidentState, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Alert } from '#core/wire/alerts.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { isNotified } from './problem-update.ts';
import { type Recipient, concerns } from './routing.ts';
import { createProblem, descriptionOf, hasKind, severityOf } from './tracked-problem.ts';
import type { RecordsByKey } from './tracked-problem.ts';

export type LegacyAlert = Alert & { keys: readonly string[] };

const PREFIX = 'legacy:';
const SEPARATE_CAUSES = /^(?:pool-full|memory-full|certificate-expiring|slow|evacuat.*)$/;

export const UNMATCHED = {
  name: 'The problem reported earlier',
  wording: { present: is('active'), past: was('active'), resolved: has('ended') },
};

function legacyKeyOf({ key, code: cause, subject, level: severity }: ProblemRecord): string {
  if (cause === 'recording') return key;
  if (subject.kind === 'instance') return `hosted/instance/${subject.project}/${subject.name}`;
  if (cause.endsWith('-unavailable')) return `hosted/${key.replace('-unavailable', '')}`;
  const group = SEPARATE_CAUSES.test(cause) ? cause : 'outage';
  if (subject.member !== null) return `${group}/member/${subject.member}`;
  const isClusterUnreadable = key === DATABASE_KEY || severity === 'unknown' || cause === 'all-offline';
  return `${group}/cluster/${isClusterUnreadable ? `blind ${severity === 'critical'}` : cause}`;
}

/** Older versions stored only the cause. If several kinds share it, use the most general one. */
function withCode(problem: TrackedProblem): TrackedProblem {
  if (hasKind(problem)) return problem;
  const codes = ['silent', 'list-failing', ...CODES] as const;
  return { ...problem, code: codes.find((code) => causeOf({ ...problem, code }) === problem.cause) ?? '' };
}

function describeKey(key: string): Pick<TrackedProblem, 'subject' | 'cause'> {
  const [group = '', scope, name = ''] = key.split('/');
  if (scope !== 'member') return { subject: CLUSTER, cause: group };
  return {
    subject: { kind: 'member', name, member: name },
    cause: group === 'outage' ? 'member-down' : group,
  };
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
      const description = { ...describeKey(key), key: PREFIX + key, code: '', params: {} };
      const problem = withCode(createProblem(description, severity, since, nowMs));
      const opened = { isOpen: true, firstSeenMs: beganAtMs, revision: 1, alertedRevision: 1 };
      problems.set(key, { ...problem, ...opened, status: 'unobserved' });
    }
  }
  return {
    problems: [...problems.values()],
    alerts: alerts.map((alert) => ({
      ...alert,
      keys: alert.keys.map((key) => PREFIX + key),
      endedKeys: [],
      channels: null,
      lastEndMs: 0,
    })),
  };
}

/** Marks the channels that the older version notified, which are not known when its alerts are loaded. */
function assignChannels(state: IncidentState, channels: readonly Recipient[]): IncidentState {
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

export const upgradeState = (state: IncidentState, channels: readonly Recipient[]): IncidentState =>
  assignChannels({ ...state, problems: state.problems.map(withCode) }, channels);

export function replacePlaceholders(state: IncidentState, records: readonly ProblemRecord[]): IncidentState {
  if (!state.problems.some(({ key }) => key.startsWith(PREFIX))) return state;
  const tracked = new Set(state.problems.map(({ key }) => key));
  const untracked = records.filter((record) => isNotified(record) && !tracked.has(record.key));
  const matches = Map.groupBy(untracked, (record) => PREFIX + legacyKeyOf(record));
  const replace = (problem: TrackedProblem): TrackedProblem[] =>
    matches
      .get(problem.key)
      ?.map((record) => ({ ...problem, ...descriptionOf(record), severity: severityOf(record) })) ?? [
      problem,
    ];
  return {
    ...state,
    problems: state.problems.flatMap(replace),
    alerts: state.alerts.map((alert) => ({
      ...alert,
      keys: alert.keys.flatMap((key) => matches.get(key)?.map((record) => record.key) ?? key),
    })),
  };
}

/** Stands in for a record that was never stored. The kind decides whether the problem is over. */
function substituteRecord(problem: TrackedProblem, situation: Situation): ProblemRecord {
  const { key, subject, params, severity: level, presentSinceMs, witnessed, firstSeenMs: seenAtMs } = problem;
  const code = hasKind(problem) ? problem.code : 'list-failing';
  const since = { atMs: presentSinceMs, witnessed };
  const record: ProblemRecord = {
    key,
    subject,
    code,
    params,
    level,
    members: [],
    since,
    seenAtMs,
    state: 'unobserved',
  };
  if (situation.snapshot.parts.members.status === 'pending') return record;
  const recovery = KINDS[code].recovery(record, situation);
  if (typeof recovery === 'string') return { ...record, state: recovery };
  const { at, outcome } = recovery;
  const afterMs = Math.max(seenAtMs, presentSinceMs);
  const time = at?.witnessed && at.atMs > afterMs ? { atMs: at.atMs } : { atMs: situation.nowMs, afterMs };
  return { ...record, end: { ...time, outcome } };
}

/** Returns the snapshot's records, and a substitute for each open problem that lacks one. */
export function recordsFor(problems: readonly TrackedProblem[], situation: Situation): RecordsByKey {
  const records = new Map(situation.snapshot.problems?.map((record) => [record.key, record]));
  for (const problem of problems) {
    // After a crash, the history can end with an earlier occurrence.
    const record = records.get(problem.key);
    const isMissing = record === undefined || (record.end?.atMs ?? Infinity) < problem.presentSinceMs;
    if (!isMissing || !problem.isOpen) continue;
    if (problem.status === 'clear') records.delete(problem.key);
    else records.set(problem.key, substituteRecord(problem, situation));
  }
  return records;
}
