/** Describes how members failed, which instances that affected, and how the members recovered. */
import { instanceLabel } from '../../../domain/instances/instance.ts';
import { counted } from '../../../domain/summary/phrases.ts';
import type { AffectedInstance } from '../../../wire/review.ts';
import { type Findings, RESTART_DETECTION_MS } from '../findings.ts';
import { MAX_DESCRIBED, type TimeFormat, formatEnd, listOf, wasOrWere } from './wording.ts';
import { endOf, formatLength, isMemberOutage, knownUntil } from '../../../domain/problems/interval.ts';
import type { ProblemEnd } from '../../../wire/problem.ts';
import type { Episode, EpisodeProblem } from '../../../domain/summary/episodes.ts';
import { OUTCOMES } from '../../../domain/instances/workloads.ts';

const NATURAL = new Intl.Collator('en', { numeric: true });

const namesOf = (items: readonly { member: string | null }[]): string =>
  listOf(items.flatMap(({ member }) => member ?? []).toSorted(NATURAL.compare));

const membersOf = (outages: readonly EpisodeProblem[]): string =>
  namesOf(outages.map(({ subject }) => subject));

export function describeStart(
  { problems, since, worst }: Episode,
  { preceding }: Findings,
  time: TimeFormat,
): string[] {
  const outages = problems.filter(isMemberOutage);
  const isInHeadline = (outage: EpisodeProblem): boolean => outage === worst && outage.since.witnessed;
  const first = outages.find((each) => each.since.atMs <= since.atMs);
  const later = outages.filter((each) => each !== first && !isInHeadline(each));
  const last = later.at(-1);
  const describe = (outage: EpisodeProblem): string => {
    const [member, at] = [outage.subject.member, `at ${time(outage.since.atMs)} UTC`];
    if (!outage.since.witnessed) return `${member} was already down ${at}; Rollcall did not see it fail.`;
    return outage === first
      ? `The incident began ${at}, when ${member} became unavailable.`
      : `${member} became unavailable ${at}.`;
  };
  return [
    ...(first === undefined || isInHeadline(first) ? [] : [describe(first)]),
    ...(preceding === null
      ? []
      : [`Before the incident, at ${time(preceding.atMs)} UTC, ${preceding.text}.`]),
    ...(last !== undefined && later.length > MAX_DESCRIBED
      ? [`By ${time(last.since.atMs)} UTC, ${membersOf(later)} had gone down too.`]
      : later.map(describe)),
  ];
}

const FATES: Readonly<Record<(typeof OUTCOMES)[number], (count: number) => string>> = {
  keptRunning: () => 'kept running on',
  restarted: () => 'went down and restarted on',
  failed: () => 'went down and did not come back with',
  healed: () => 'restarted elsewhere after the failure of',
  removed: (count) => `${wasOrWere(count)} lost with the removal of`,
};

export function describeImpact(
  { impacts, dependents, instanceAccess }: Findings,
  stated: readonly EpisodeProblem[],
): string[] {
  const labels = (some: readonly AffectedInstance[]): string =>
    listOf(some.map((each) => instanceLabel(each, some)));
  const count = (some: readonly AffectedInstance[]): string => counted(some.length, 'instance');
  const all = impacts.flatMap((each) => each.instances);
  const byOutcome = Map.groupBy(all, ({ outcome }) => outcome);
  const undecided = byOutcome.get(undefined) ?? [];
  const running = undecided.filter(({ effect }) => effect !== 'stopped');
  const stopped = undecided.filter(({ effect }) => effect === 'stopped');
  const refusing = impacts.filter(({ isDaemonOnly }) => isDaemonOnly);
  const unknown = running.filter(({ effect }) => effect === 'unknown');
  const their = running.length === 1 ? 'its' : 'their';
  const sentences: string[] = [];
  const unstated = impacts.filter(
    ({ member }) => !stated.some(({ code, subject }) => code === 'rebooted' && subject.member === member),
  );
  for (const [rebooted, hosts] of Map.groupBy(unstated, ({ hostRebooted }) => hostRebooted)) {
    const subject = `The ${hosts.length === 1 ? 'host' : 'hosts'} of ${namesOf(hosts)}`;
    if (rebooted !== null) sentences.push(`${subject} ${rebooted ? 'rebooted' : 'did not reboot'}.`);
  }
  for (const outcome of OUTCOMES.toReversed()) {
    const some = byOutcome.get(outcome);
    if (some)
      sentences.push(`${count(some)} ${FATES[outcome](some.length)} ${namesOf(some)} (${labels(some)}).`);
  }
  if (running.length > 0) {
    const where = `last seen running on ${namesOf(running)} (${labels(running)})`;
    const state = unknown.length === 0 ? '' : `; ${their} state during the outage is unknown`;
    sentences.push(`${count(running)} ${wasOrWere(running.length)} ${where}${state}.`);
  } else if (impacts.length > 0 && all.length === 0 && instanceAccess === 'all') {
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
  if (dependents.length > 0)
    sentences.push(
      `${count(dependents)} depended on an unavailable pool or network (${labels(dependents)}).`,
    );
  return sentences;
}

/** `describe` runs when the sentence's position is known, because the time format depends on the order. */
type TimedSentence = { atMs: number; describe(): string };

const ENDINGS: Readonly<Record<ProblemEnd['outcome'], string>> = {
  recovered: 'was back',
  removed: 'was removed from the cluster',
  maintenance: 'went into maintenance',
  unmonitored: 'was no longer monitored',
  dismissed: 'had its problem dismissed',
  stopped: 'was stopped',
  superseded: 'had another problem',
};

/** Merges `others` with the ends of the outages in chronological order. */
export function describeRecovery(
  { problems, worst }: Episode,
  { restarts, impacts }: Findings,
  time: TimeFormat,
  nowMs: number,
  others: readonly TimedSentence[],
): string[] {
  const outages = problems.filter(isMemberOutage);
  const restartOf = ({ subject: { member }, since }: EpisodeProblem, endMs: number): string => {
    const kinds = restarts
      .filter(
        (each) =>
          each.member === member && each.atMs >= since.atMs && each.atMs <= endMs + RESTART_DETECTION_MS,
      )
      .map(({ kind }) => kind);
    if (kinds.length === 0 || impacts.some((each) => each.member === member && each.hostRebooted === true))
      return '';
    return kinds.includes('reboot') ? 'a reboot' : 'a daemon restart';
  };
  const back = outages.filter(({ end }) => end?.outcome === 'recovered');
  const together = new Set(back.length > MAX_DESCRIBED ? back : []);
  const ends = outages.flatMap((outage): TimedSentence[] => {
    const { subject, end } = outage;
    if (end === undefined || together.has(outage)) return [];
    const restart = restartOf(outage, end.atMs);
    // The headline has the time and the duration.
    if (outage === worst && end.afterMs === undefined) {
      const ending = end.outcome === 'recovered' ? 'came back' : ENDINGS[end.outcome];
      return [
        { atMs: end.atMs, describe: () => `${subject.member} ${ending}${restart && ` after ${restart}`}.` },
      ];
    }
    const detail = outage.isRepeated === true ? ' of repeated failures' : restart && ` and ${restart}`;
    const length = formatLength(outage, nowMs) + detail;
    return [
      {
        atMs: end.atMs,
        describe: () => `${subject.member} ${ENDINGS[end.outcome]} ${formatEnd(end, time)}, after ${length}.`,
      },
    ];
  });
  const earliest = (some: readonly EpisodeProblem[]): number =>
    some.reduce((ms, each) => knownUntil(each, ms), nowMs);
  if (together.size > 0) {
    const atMs = back.reduce((last, each) => Math.max(last, endOf(each)), 0);
    ends.push({
      atMs,
      describe: () => `${membersOf(back)} came back between ${time(earliest(back))} and ${time(atMs)} UTC.`,
    });
  }
  const open = outages.filter(({ end }) => end === undefined);
  const state = open.some(({ isRepeated }) => isRepeated === true) ? 'down or flapping' : 'down';
  return [
    ...[...ends, ...others].toSorted((a, b) => a.atMs - b.atMs).map((each) => each.describe()),
    ...(open.length === 0
      ? []
      : [`${membersOf(open)} ${wasOrWere(open.length)} still ${state} at ${time(earliest(open))} UTC.`]),
  ];
}
