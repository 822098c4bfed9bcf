/** Reports the outages that were over when they were recorded, such as a fast reboot, in one notification. */

import { explainsClusterOutage, isPartOfFoundOutage } from '#core/domain/account/hosts.ts';
import { isClusterOutage, worstSeverity } from '#core/domain/account/seriousness.ts';
import { beganWithDatabase } from '#core/domain/database/cut-off.ts';
import { isFault } from '#core/domain/problems/interval.ts';
import { CLUSTER_DOWN_KEY, coversReboot } from '#core/domain/problems/kinds/reboots.ts';
import {
  endOf,
  isRetrospective,
  occurrenceId,
  STABLE_MS,
  isOpenProblem,
  isMemberOutage,
  memberDownKey,
} from '#core/domain/problems/record.ts';
import { spanBetween } from '#core/domain/summary/incident-span.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { IncidentState, LastSent, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Alert } from '#core/wire/alerts.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot, SlowPolls } from '#core/wire/snapshot.ts';
import {
  type Addressed,
  type Dispatch,
  createAlertMessage,
  isConcerned,
  knownTo,
  membersOf,
  reportFor,
} from './dispatch.ts';
import { idOf } from './ids.ts';
import { fromRecord } from './problem-update.ts';
import type { Recipient } from './routing.ts';
import { type EndedProblem, isPending } from './tracked-problem.ts';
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
  const reboots = records.flatMap(({ code, since, end }) =>
    code === 'rebooted' ? spanBetween(since, end) : [],
  );
  // An outage of the cluster that Rollcall found at its start names no host, so the reboots join its incident.
  const isExplainedBy = ({ since, end }: ProblemRecord, { key }: ProblemRecord): boolean =>
    problems.some(
      (each) =>
        each.key === key && each.isOpen && isPartOfFoundOutage(spanBetween(since, end), each, reboots),
    );
  const due = added
    .flatMap((record) => {
      const { causedBy: _causedBy, ...uncaused } = record;
      if (isOmitted(record)) return uncaused;
      const covering = reported.filter((each) =>
        coversReboot(each, record.subject.member, record.since.atMs),
      );
      if (covering.length === 0) return record;
      return record.code === 'rebooted' && covering.every((each) => isExplainedBy(record, each))
        ? uncaused
        : [];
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

const isBlackout = ({ key, causedBy }: EndedProblem): boolean =>
  key === CLUSTER_DOWN_KEY || causedBy === CLUSTER_DOWN_KEY;

/** Whether Rollcall found the problem when it started again, as a part of the outage that the uptimes now reveal. */
const isRemainderOf = (outage: EndedProblem, problem: TrackedProblem): boolean =>
  explainsClusterOutage(outage, problem) ||
  (isBlackout(outage) &&
    isMemberOutage(problem) &&
    !problem.witnessed &&
    problem.startedAtMs >= outage.startedAtMs);

/** A channel that has only heard of a host that is still away learns of the blackout as progress. */
export function withBlackoutAsProgress(outages: readonly EndedProblem[], dispatch: Dispatch): LastSent[] {
  const blackout = outages.find(({ key, isSilenced }) => key === CLUSTER_DOWN_KEY && !isSilenced);
  const remainder = [...dispatch.open, ...dispatch.ended].filter(
    (each) => blackout !== undefined && isRemainderOf(blackout, each),
  );
  return dispatch.lastSent.map((sent) =>
    !remainder.some(isClusterOutage) && remainder.some(({ key }) => sent.keys.includes(key))
      ? { ...sent, keys: [...sent.keys, CLUSTER_DOWN_KEY] }
      : sent,
  );
}

export function notifyPastOutages(
  all: readonly EndedProblem[],
  dispatch: Dispatch,
  outlook: string,
): { alerts: Alert[]; messages: Addressed[] } {
  const { incident, channels } = dispatch;
  const problems = [...dispatch.open, ...dispatch.ended];
  // The next message about the outage that the host took part in covers its reboot.
  const outages = all.filter(
    ({ isSilenced, startedAtMs, subject }) =>
      !isSilenced &&
      !dispatch.open.some(({ key }) => key === memberDownKey(subject.member)) &&
      !problems.some((each) =>
        beganWithDatabase(startedAtMs, { key: each.key, since: { atMs: each.startedAtMs } }),
      ),
  );
  // Whoever knows of the rest of an outage needs no new alarm for its beginning.
  const newBeside = (known: readonly TrackedProblem[]): EndedProblem[] =>
    outages.filter((outage) => !known.some((each) => isRemainderOf(outage, each)));
  const recipients = channels.filter((channel) =>
    newBeside(knownTo(channel, problems)).some((each) => isConcerned(channel, each, dispatch)),
  );
  if (recipients.length === 0 && newBeside(problems.filter(({ isSilenced }) => !isSilenced)).length === 0)
    return { alerts: [], messages: [] };
  const alert: Alert = {
    id: pastOutageId(incident.cluster, outages),
    cluster: incident.cluster,
    level: worstSeverity(outages),
    members: membersOf(outages),
    text: describePastOutages(outages, dispatch),
    beganAtMs: Math.min(...outages.map(({ startedAtMs }) => startedAtMs)),
    endedAtMs: Math.max(...outages.map(({ endedAtMs }) => endedAtMs)),
  };
  const messages = recipients.flatMap((channel) => {
    const [start, end] = wordPastOutages(reportFor(channel, dispatch, outages), outlook);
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
