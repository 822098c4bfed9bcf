/** The lines about an incident that the browser completes with local times and ticking durations. */

import type { Account } from '#core/wire/account.ts';
import type { Incident, IncidentSummary } from '#core/wire/incident.ts';
import type { ReviewResponse } from '#core/wire/review.ts';
import { hasRebooted, hostEventOf, isHostOutage } from '../account/hosts.ts';
import { lossesOf } from '../account/losses.ts';
import { nameList } from '../problems/phrases.ts';
import type { FormatTime } from '../problems/situation.ts';
import { formatDuration } from '../text/duration.ts';
import { formatSpan, lengthOf } from './incident-span.ts';

function describeAcknowledgment({ acknowledgment, history, startedAtMs }: Incident): string {
  if (acknowledgment === null)
    return history.some(({ kind }) => kind === 'acknowledged')
      ? 'Not acknowledged since it got worse'
      : 'Not acknowledged';
  const { by, atMs } = acknowledgment;
  return `Acknowledged${by === null ? '' : ` by ${by}`} after ${formatDuration(atMs - startedAtMs)}`;
}

/** The parameters that say why an instance was down. Of the page's parts, only the paragraph states them. */
const REASONS = ['error', 'startError', 'noAutostart'];

/** Whether the review's paragraph says something that the title, the lanes and the log do not. */
export function needsParagraph({ account, summary, instanceAccess }: ReviewResponse): boolean {
  if (account === undefined) return false;
  const hasGap = summary.some(({ kind }) => kind === 'blind' || kind === 'unrecorded');
  const hasReason = [...account.open, ...account.ended].some(
    ({ subject, params }) => subject.kind === 'instance' && REASONS.some((name) => name in params),
  );
  return hasGap || hasReason || instanceAccess !== 'all' || lossesOf(account).groups.length > 0;
}

/** Says what became of the hosts of a resolved incident, unless its title does. */
function describeHosts(account: Account): string | null {
  const outages = account.ended.filter(isHostOutage);
  const members = new Set(outages.map(({ subject }) => subject.member));
  if (members.size === 0) return null;
  const rebooted = outages.filter((each) => hasRebooted(each, account));
  // A host that refused connections at first can have rebooted later.
  if (rebooted.length === 0 && outages.every(({ params }) => params.isDaemonOnly === true))
    return `Only the ${members.size === 1 ? 'daemon was' : 'daemons were'} down`;
  if (rebooted.every((each) => hostEventOf(each, account) === 'rebooted')) return null;
  if (rebooted.length < outages.length) return `${nameList(account.rebooted)} rebooted`;
  return `The ${members.size === 1 ? 'host' : 'hosts'} rebooted`;
}

function describeCourse({ account, facts }: ReviewResponse): (string | null)[] {
  if (account === undefined) return [];
  const killed = new Set(
    account.ended.flatMap(({ subject, params }) => ('outOfMemory' in params ? (subject.name ?? []) : [])),
  );
  const isEndedByStart = account.ended.every(({ subject }) => subject.kind === 'instance');
  return [
    describeHosts(account),
    killed.size === 0
      ? null
      : `${account.ended.length === 1 ? 'It' : nameList([...killed])} ran out of memory`,
    // Without an actor, the resolution only repeats the title. The lanes say who started an instance.
    facts?.resolutionHasActor === true && !isEndedByStart ? facts.resolution : null,
  ];
}

/** Returns the line below the title. It leaves out what the title, the next step or the paragraph says. */
export function subtitleOf(incident: Incident, review: ReviewResponse | undefined): string {
  const hasCourse = review !== undefined && incident.endedAtMs !== null && !needsParagraph(review);
  const sentences = [...(hasCourse ? describeCourse(review) : []), describeAcknowledgment(incident)].flatMap(
    (text) => (text === null ? [] : `${text}.`),
  );
  return [review?.recentEdit, ...sentences].filter(Boolean).join(' ');
}

/** Returns a phrase such as `17:20:55 to 17:58:59 CET`. `zone` follows the last time, and can be empty. */
export function describePeriod(incident: Incident, time: FormatTime, zone = ''): string {
  const { startedAtMs, startedAfterMs, endedAtMs, endedAfterMs, problems } = incident;
  const last = (atMs: number): string => `${time(atMs)} ${zone}`.trimEnd();
  const doubt = problems[0]?.witnessed === false ? ' or earlier' : '';
  if (endedAtMs === null) return `since ${last(startedAtMs)}${doubt}`;
  if (startedAfterMs !== undefined) return `between ${time(startedAfterMs)} and ${last(endedAtMs)}`;
  return `${time(startedAtMs)}${doubt} to ${last(endedAtMs)}${endedAfterMs === undefined ? '' : ' or earlier'}`;
}

/** Returns a length such as `4 min 2 s` or `20 min so far`. `isStale` means that an open incident may have ended. */
export function describeIncidentLength(incident: IncidentSummary, nowMs: number, isStale: boolean): string {
  if (incident.endedAtMs !== null) return formatSpan(incident);
  const { minMs, maxMs } = lengthOf(incident, nowMs);
  return isStale
    ? `at least ${formatDuration(minMs)}`
    : `${maxMs === minMs ? '' : 'at least '}${formatDuration(minMs)} so far`;
}
