/** Describes how members failed, which instances that affected, and how the members recovered. */
import { formatPreciseDuration } from '../../../domain/duration.ts';
import { instanceLabel } from '../../../domain/instance.ts';
import { counted } from '../../../domain/summary/phrases.ts';
import type { AffectedInstance } from '../../../wire/review.ts';
import type { Downtime } from '../downtime.ts';
import { type Findings, RESTART_DETECTION_MS } from '../findings.ts';
import { type TimeFormat, listOf, wasOrWere } from './wording.ts';

/** More failures or recoveries than this are described together. */
const MAX_DESCRIBED = 3;

const NATURAL = new Intl.Collator('en', { numeric: true });

const namesOf = (items: readonly { member: string | null }[]): string =>
  listOf(items.flatMap(({ member }) => member ?? []).toSorted(NATURAL.compare));

const FAILURES = {
  silent: 'stopped responding',
  offline: 'was reported offline',
  other: 'became unavailable',
};
const failureOf = ({ member, firstSign }: Downtime): string => `${member} ${FAILURES[firstSign]}`;

/** `subject` names the thing that began, such as `The outage`. */
export function describeTrigger(findings: Findings, subject: string, time: TimeFormat): string[] {
  const { outage, alreadyDown } = findings.downtimes;
  const [first, ...later] = outage;
  if (first === undefined) return [];
  const last = later.at(-1);
  return [
    first.began
      ? `${subject} began at ${time(first.fromMs)} UTC, when ${failureOf(first)}.`
      : `${first.member} was already down at ${time(first.fromMs)} UTC; Rollcall did not see it fail.`,
    ...describePreceding(findings, time),
    ...(alreadyDown.length === 0
      ? []
      : [`${listOf(alreadyDown)} ${wasOrWere(alreadyDown.length)} already down.`]),
    ...(last !== undefined && later.length > MAX_DESCRIBED
      ? [`By ${time(last.fromMs)} UTC, ${namesOf(later)} had gone down too.`]
      : later.map((each) =>
          each.began
            ? `${failureOf(each)} at ${time(each.fromMs)} UTC.`
            : `${each.member} was already down at ${time(each.fromMs)} UTC.`,
        )),
  ];
}

export const describePreceding = ({ preceding }: Findings, time: TimeFormat): string[] =>
  preceding === null ? [] : [`Before that, at ${time(preceding.atMs)} UTC, ${preceding.text}.`];

export function describeImpact({ impacts, instances, instanceAccess }: Findings): string[] {
  const labels = (some: readonly AffectedInstance[]): string =>
    listOf(some.map((each) => instanceLabel(each, some)));
  const count = (some: readonly AffectedInstance[]): string => counted(some.length, 'instance');
  const all = impacts.flatMap((each) => each.instances);
  const running = all.filter(({ effect }) => effect !== 'stopped');
  const stopped = all.filter(({ effect }) => effect === 'stopped');
  const dependent = instances.filter(({ effect }) => effect === 'dependent');
  const refusing = impacts.filter(({ isDaemonOnly }) => isDaemonOnly);
  const unknown = running.filter(({ effect }) => effect === 'unknown');
  const their = running.length === 1 ? 'its' : 'their';
  const sentences: string[] = [];
  if (running.length > 0) {
    const where = `last seen running on ${namesOf(running)} (${labels(running)})`;
    const state = unknown.length === 0 ? '' : `; ${their} state during the outage is unknown`;
    sentences.push(`${count(running)} ${wasOrWere(running.length)} ${where}${state}.`);
  } else if (impacts.length > 0 && stopped.length === 0 && instanceAccess === 'all') {
    sentences.push(`No instance was seen running on ${namesOf(impacts)}.`);
  }
  if (refusing.length > 0) {
    const hosts =
      refusing.length === 1
        ? 'the host was up and the daemon was not'
        : 'the hosts were up and the daemons were not';
    const caveat = unknown.length === 0 ? ', although Rollcall could not read their state' : '';
    const outlook =
      running.length > unknown.length ? `, so the instances there probably kept running${caveat}` : '';
    sentences.push(`${namesOf(refusing)} refused connections: ${hosts}${outlook}.`);
  }
  if (stopped.length > 0)
    sentences.push(
      `${count(stopped)} stopped shortly before ${namesOf(stopped)} went down (${labels(stopped)}).`,
    );
  if (dependent.length > 0)
    sentences.push(`${count(dependent)} depended on an unavailable pool or network (${labels(dependent)}).`);
  return sentences;
}

/** `describe` runs when the sentence's position is known, because the time format depends on the order. */
export type TimedSentence = { atMs: number; describe(): string };

/** Merges `others` with the recoveries in chronological order. */
export function describeRecovery(
  { downtimes: { outage }, restarts }: Findings,
  time: TimeFormat,
  others: readonly TimedSentence[] = [],
): string[] {
  const ended = outage.filter((each) => each.ended).toSorted((a, b) => a.toMs - b.toMs);
  const open = outage.filter((each) => !each.ended);
  const restartOf = ({ member, fromMs, toMs }: Downtime): string => {
    const kinds = restarts
      .filter(
        (each) => each.member === member && each.atMs >= fromMs && each.atMs <= toMs + RESTART_DETECTION_MS,
      )
      .map(({ kind }) => kind);
    if (kinds.length === 0) return '';
    return kinds.includes('reboot') ? ' and a reboot' : ' and a daemon restart';
  };
  const describe = (downtime: Downtime): string => {
    const { member, fromMs, toMs, began, isFlapping } = downtime;
    const duration = `${began ? '' : 'at least '}${formatPreciseDuration(toMs - fromMs)}`;
    const detail = isFlapping === true ? ' of repeated failures' : restartOf(downtime);
    return `${member} was back at ${time(toMs)} UTC, after ${duration}${detail}.`;
  };
  const [first, last] = [ended[0], ended.at(-1)];
  const seenMs = open.reduce((earliest, { toMs }) => Math.min(earliest, toMs), Infinity);
  const state = open.some(({ isFlapping }) => isFlapping === true) ? 'down or flapping' : 'down';
  const recoveries: TimedSentence[] =
    first !== undefined && last !== undefined && ended.length > MAX_DESCRIBED
      ? [
          {
            atMs: first.toMs,
            describe: () =>
              `${namesOf(ended)} came back between ${time(first.toMs)} and ${time(last.toMs)} UTC.`,
          },
        ]
      : ended.map((each) => ({ atMs: each.toMs, describe: () => describe(each) }));
  return [
    ...[...recoveries, ...others].toSorted((a, b) => a.atMs - b.atMs).map((each) => each.describe()),
    ...(open.length === 0
      ? []
      : [`${namesOf(open)} ${wasOrWere(open.length)} still ${state} at ${time(seenMs)} UTC.`]),
  ];
}

/** Describes the downtimes in the range that are not part of the worst outage. */
export function describeSeparate({
  downtimes: { outage, separate },
  impacts,
  instances,
}: Findings): string[] {
  const members = new Set(outage.map(({ member }) => member));
  const others = [...new Set(separate.map(({ member }) => member))].filter((member) => !members.has(member));
  if (others.length === 0) return [];
  const more = instances.length - impacts.reduce((sum, each) => sum + each.instances.length, 0);
  const impact =
    more <= 0 ? '' : `, which affected ${counted(more, 'more instance')} (${instances.length} in total)`;
  return [`At other times in this range, ${listOf(others)} ${wasOrWere(others.length)} down${impact}.`];
}
