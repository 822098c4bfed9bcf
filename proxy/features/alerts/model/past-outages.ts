/** Reports the outages that were over when they were recorded, such as a fast reboot, in one notification. */
import { countOf, namesIn } from '../../../domain/instances/instance-evidence.ts';
import { endOf, isRetrospective, occurrenceId } from '../../../domain/problems/interval.ts';
import { coversReboot } from '../../../domain/problems/kinds/reboots.ts';
import { instanceCount, nameList } from '../../../domain/problems/phrases.ts';
import { KINDS } from '../../../domain/problems/registry.ts';
import { formatSpan } from '../../../domain/summary/incident-span.ts';
import { MINUTE_MS } from '../../../domain/time.ts';
import type { IncidentState } from '../../../history/stored/incident-state.ts';
import type { Alert } from '../../../wire/alerts.ts';
import type { ProblemRecord } from '../../../wire/problem.ts';
import {
  asEnded,
  asTitle,
  describeEnds,
  describeState,
  formatTime,
  sentences,
  spanOf,
  titleOf,
} from './clauses.ts';
import { idOf } from './ids.ts';
import { type Addressed, type Dispatch, addressAlert, createMessage, membersOf } from './notifications.ts';
import { type Recipient, concerns } from './routing.ts';
import { compareSeriousness, isClusterOutage, isMemberOutage, worstSeverity } from './seriousness.ts';
import { hasKind } from './tracked-problem.ts';
import { type EndedProblem, fromRecord, isPending } from './tracking.ts';

/** How long an outage waits for a problem that is about to open an incident, so that they share it. */
const MAX_WAIT_MS = MINUTE_MS;
const MAX_NAMES = 10;

/** Returns the outages to report now, and the new value of `state.reported`. */
export function findPastOutages(
  { problems, reported: before = [] }: IncidentState,
  records: readonly ProblemRecord[],
  nowMs: number,
): { due: EndedProblem[]; reported: string[] } {
  const known = new Set(before);
  const open = new Set(
    problems
      .filter((each) => each.isOpen && (isMemberOutage(each) || isClusterOutage(each)))
      .map(({ key }) => key),
  );
  const reported = records.filter((each) => open.has(each.key) || known.has(occurrenceId(each)));
  const added = records
    .filter((each) => isRetrospective(each) && !known.has(occurrenceId(each)))
    .filter(({ seenAtMs }) => nowMs - seenAtMs >= MAX_WAIT_MS || !problems.some(isPending));
  const due = added
    .filter(({ subject, since }) => !reported.some((each) => coversReboot(each, subject.member, since.atMs)))
    .map((record) => ({ ...fromRecord(record, nowMs), endedAtMs: endOf(record) }));
  return { due, reported: [...reported, ...added].map(occurrenceId).toSorted() };
}

function describeInstances(outages: readonly EndedProblem[], list: string, result: string): string {
  const count = outages.reduce((sum, each) => sum + countOf(each, list), 0);
  const names = outages.flatMap((each) => namesIn(each, list));
  const listed = nameList(names, { max: MAX_NAMES, total: count });
  return count === 0 ? '' : `${instanceCount(count)} ${result}: ${listed}.`;
}

function describeDowntime(outage: EndedProblem, nowMs: number): string {
  const { subject, witnessed, params, startedAtMs, endedAtMs } = outage;
  const time = (atMs: unknown): string => formatTime(Number(atMs), nowMs);
  const name = subject.name ?? 'The cluster';
  return witnessed
    ? `${name} was down for ${formatSpan(spanOf(outage, endedAtMs))}, between ${time(startedAtMs)} and ${time(endedAtMs)}.`
    : `${name} was last seen at ${time(params['lastSeenAtMs'])} and booted at ${time(params['bootAtMs'])}.`;
}

export function describePastOutages(outages: readonly EndedProblem[], nowMs: number): string {
  const [worst] = outages.toSorted(compareSeriousness);
  if (worst === undefined) return '';
  const hosts = Map.groupBy(
    outages.filter(({ subject }) => subject.kind === 'member'),
    (each) => asTitle(each)[0],
  );
  return sentences(
    ...[...hosts.values()].map((group) => `${titleOf(group)}.`),
    describeDowntime(worst, nowMs),
    describeInstances(outages, 'restarted', 'restarted'),
    describeInstances(outages, 'healed', 'restarted on other members'),
  );
}

/** Webhook receivers and PagerDuty keep an alert open until its end arrives. In Alertmanager, it expires. */
const needsEnd = ({ type }: Recipient): boolean => type === 'webhook' || type === 'pagerduty';

export const pastOutageId = (cluster: string, outages: readonly EndedProblem[]): string =>
  idOf(cluster, ...outages.map(({ key, startedAtMs }) => `${key} ${startedAtMs}`));

export function notifyPastOutages(
  all: readonly EndedProblem[],
  dispatch: Dispatch,
): { alerts: Alert[]; messages: Addressed[] } {
  const { name, incident, open, channels, nowMs } = dispatch;
  const outages = all.filter(({ isSilenced }) => !isSilenced);
  const [worst] = outages.toSorted(compareSeriousness).filter(hasKind);
  if (worst === undefined) return { alerts: [], messages: [] };
  const alert: Alert = {
    id: pastOutageId(incident.cluster, outages),
    cluster: incident.cluster,
    level: worstSeverity(outages),
    members: membersOf(outages),
    text: describePastOutages(outages, nowMs),
    beganAtMs: Math.min(...outages.map(({ startedAtMs }) => startedAtMs)),
    endedAtMs: Math.max(...outages.map(({ endedAtMs }) => endedAtMs)),
  };
  const start = {
    title: titleOf(outages, asTitle, `${name}:`),
    text: sentences(
      alert.text,
      describeState(open, nowMs, 'Also:'),
      KINDS[worst.code].nextStep?.(worst) ?? '',
    ),
  };
  const end = { title: titleOf(outages, asEnded, `${name}:`), text: describeEnds(outages) };
  const began = createMessage(alert.id, 'began', start, { ...alert, endedAtMs: null }, dispatch);
  const ended = createMessage(alert.id, 'ended', end, alert, dispatch);
  const messages = channels
    .filter((channel) => outages.some((each) => concerns(channel, incident.cluster, each)))
    .flatMap((channel) =>
      (needsEnd(channel) ? [began, ended] : [began]).map((each) => addressAlert(channel, each)),
    );
  return { alerts: [alert], messages };
}
