/** Reports the outages that were over when they were recorded, such as a fast reboot, in one notification. */

import { revealsStartOf } from '../../../core/domain/account/hosts.ts';
import { isClusterOutage, worstSeverity } from '../../../core/domain/account/seriousness.ts';
import { beganWithDatabase } from '../../../core/domain/database/cut-off.ts';
import { isFault } from '../../../core/domain/problems/interval.ts';
import { CLUSTER_DOWN_KEY, coversReboot } from '../../../core/domain/problems/kinds/reboots.ts';
import {
  endOf,
  isRetrospective,
  occurrenceId,
  STABLE_MS,
  isOpenProblem,
  isMemberOutage,
  memberDownKey,
} from '../../../core/domain/problems/record.ts';
import { MINUTE_MS } from '../../../core/domain/time.ts';
import type { IncidentState, TrackedProblem } from '../../../core/history/stored/incident-state.ts';
import type { Alert } from '../../../core/wire/alerts.ts';
import type { ProblemRecord } from '../../../core/wire/problem.ts';
import type { ClusterSnapshot, SlowPolls } from '../../../core/wire/snapshot.ts';
import {
  type Addressed,
  type Dispatch,
  createAlertMessage,
  isConcerned,
  membersOf,
  reportFor,
} from './dispatch.ts';
import { idOf } from './ids.ts';
import type { Recipient } from './routing.ts';
import { type EndedProblem, fromRecord, isPending } from './tracking.ts';
import { describeAlert, wordPastOutages } from './wording.ts';

/** How long an outage waits until everything runs again, or until there is an incident that it can join. */
const MAX_WAIT_MS = MINUTE_MS;

const isUnsettled = (records: readonly ProblemRecord[]): boolean =>
  records.some((each) => isOpenProblem(each) && (isFault(each) || each.code === 'workload-down'));

/** Returns the outages to report now, and the new value of `state.reported`. */
export function findPastOutages(
  { problems, reported: before = [] }: IncidentState,
  { problems: records = [], watchedSinceMs }: ClusterSnapshot,
  { nowMs, isStateUnread = false }: { nowMs: number; isStateUnread?: boolean },
): { due: EndedProblem[]; reported: string[] } {
  const known = new Set(before);
  const open = new Set(
    problems
      .filter((each) => each.isOpen && (isMemberOutage(each) || isClusterOutage(each)))
      .map(({ key }) => key),
  );
  const reported = records.filter((each) => open.has(each.key) || known.has(occurrenceId(each)));
  const mustWait =
    problems.some(isPending) || (isUnsettled(records) && !problems.some(({ isOpen }) => isOpen));
  const added = records
    .filter((each) => isRetrospective(each) && !known.has(occurrenceId(each)))
    // Only the stored state says whether the previous process has reported it.
    .filter(({ seenAtMs }) => !isStateUnread || seenAtMs >= watchedSinceMs)
    .filter(({ seenAtMs }) => nowMs - seenAtMs >= MAX_WAIT_MS || !mustWait);
  // A failure just after the boot continues the outage, whose message then omits the instances' downtime.
  const isOmitted = ({ subject }: ProblemRecord): boolean =>
    records.some(
      (each) => each.key === memberDownKey(subject.member) && !each.since.witnessed && isOpenProblem(each),
    );
  const due = added
    .flatMap((record) => {
      const { causedBy: _causedBy, ...uncaused } = record;
      if (isOmitted(record)) return uncaused;
      return reported.some((each) => coversReboot(each, record.subject.member, record.since.atMs))
        ? []
        : record;
    })
    .map((record) => ({ ...fromRecord(record, nowMs), endedAtMs: endOf(record) }));
  // A slow store can restore the records of the previous process at any time before they expire.
  const restorable = nowMs - watchedSinceMs < STABLE_MS ? before : [];
  return {
    due,
    reported: [...new Set([...restorable, ...[...reported, ...added].map(occurrenceId)])].toSorted(),
  };
}

/** A problem that has cleared is kept for a while, and a recurrence would continue it, with the reported start. */
export function withoutReported(
  problems: readonly TrackedProblem[],
  outages: readonly EndedProblem[],
): TrackedProblem[] {
  const members = new Set(membersOf(outages));
  return problems.filter(
    ({ isOpen, status, subject }) =>
      isOpen || status !== 'clear' || subject.kind !== 'member' || !members.has(subject.name ?? ''),
  );
}

export const describePastOutages = (outages: readonly EndedProblem[], dispatch: Dispatch): string =>
  describeAlert({ ...dispatch, open: [], ended: outages }, undefined);

/** Webhook receivers and PagerDuty keep an alert open until its end arrives. In Alertmanager, it expires. */
const needsEnd = ({ type }: Recipient): boolean => type === 'webhook' || type === 'pagerduty';

/** Returns an empty text if nothing is left to do after an outage that was over when it was found. */
export function describeOutlook(records: readonly ProblemRecord[], { instances }: SlowPolls): string {
  if (isUnsettled(records)) return 'Not everything is running again yet.';
  return instances.status === 'ok' ? '' : 'Rollcall cannot see whether the instances are running again.';
}

export const pastOutageId = (cluster: string, outages: readonly EndedProblem[]): string =>
  idOf(cluster, ...outages.map(({ key, startedAtMs }) => `${key} ${startedAtMs}`));

/** Whether the incident is about the same failure, so that its next message covers the outage. */
function isPartOfIncident(outage: EndedProblem, { open, ended }: Dispatch): boolean {
  const isBlackout = outage.key === CLUSTER_DOWN_KEY || outage.causedBy === CLUSTER_DOWN_KEY;
  const isStraggler = (each: TrackedProblem): boolean =>
    isBlackout && isMemberOutage(each) && !each.witnessed && each.startedAtMs >= outage.startedAtMs;
  return (
    open.some((each) => each.key === memberDownKey(outage.subject.member) || isStraggler(each)) ||
    [...open, ...ended].some(
      (each) =>
        (isClusterOutage(each) && revealsStartOf(outage, each)) ||
        beganWithDatabase(outage.startedAtMs, { key: each.key, since: { atMs: each.startedAtMs } }),
    )
  );
}

export function notifyPastOutages(
  all: readonly EndedProblem[],
  dispatch: Dispatch,
  outlook: string,
): { alerts: Alert[]; messages: Addressed[] } {
  const { incident, channels } = dispatch;
  const outages = all.filter((each) => !each.isSilenced && !isPartOfIncident(each, dispatch));
  if (outages.length === 0) return { alerts: [], messages: [] };
  const alert: Alert = {
    id: pastOutageId(incident.cluster, outages),
    cluster: incident.cluster,
    level: worstSeverity(outages),
    members: membersOf(outages),
    text: describePastOutages(outages, dispatch),
    beganAtMs: Math.min(...outages.map(({ startedAtMs }) => startedAtMs)),
    endedAtMs: Math.max(...outages.map(({ endedAtMs }) => endedAtMs)),
  };
  const messages = channels
    .filter((channel) => outages.some((each) => isConcerned(channel, each, dispatch)))
    .flatMap((channel) => {
      const [start, end] = wordPastOutages(reportFor(channel, dispatch), outages, outlook);
      const { id } = alert;
      return [
        createAlertMessage(
          channel,
          { id, kind: 'began', alert: { ...alert, endedAtMs: null } },
          start,
          dispatch,
        ),
        ...(needsEnd(channel)
          ? [createAlertMessage(channel, { id, kind: 'ended', alert }, end, dispatch)]
          : []),
      ];
    });
  return { alerts: [alert], messages };
}
