/** Makes an entry of each incident, which takes in the changes of status that it consists of. */

import { compareSeriousness } from '#core/domain/account/seriousness.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { counted, uniqueOf } from '#core/domain/summary/phrases.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Incident, Problem } from '#core/wire/incident.ts';
import type { Entry } from './entry.ts';

export const entryIdOfIncident = (id: string): string => `incident-${id}`;

const instanceOf = ({ subject: { kind, name, project } }: Problem): string | null =>
  kind === 'instance' && name !== null ? qualifiedName({ ...(project && { project }), name }) : null;

type Range = { fromMs: number; toMs: number };
type Description = Pick<Entry, 'atMs' | 'untilMs' | 'isPartlyOver'> & { predicate: string; note: string };

/** The note counts the other problems that have ended. */
const MAX_ENDED = 2;

const pastTextOf = ({ pastText, text }: Problem): string => pastText ?? text;

/** An incident can begin with a small problem, days before the one that mattered. */
function describeResolved(incident: Incident, problems: readonly Problem[], untilMs: number): Description {
  const { title, pastTitle, severity, startedAtMs } = incident;
  const worst = problems.find((each) => each.severity === severity);
  const predicate = pastTitle ?? title;
  // A past title is about hosts and instances, if any were down.
  const ofCluster = pastTitle && worst?.subject.kind === 'cluster' ? pastTextOf(worst) : '';
  // The past title of an instance's incident does not follow a host that fails later.
  const host =
    problems[0]?.subject.kind === 'instance' && problems.find(({ subject }) => subject.kind === 'member');
  const isNamed = !host || predicate.includes(host.subject.name ?? '');
  const ofHost = isNamed ? '' : `later, ${pastTextOf(host)}`;
  const note = [ofCluster, ofHost]
    .filter((text) => !predicate.toLowerCase().includes(text.toLowerCase()))
    .join(', ');
  const atMs = worst === undefined || worst === problems[0] ? startedAtMs : worst.startedAtMs;
  return { atMs, untilMs, predicate, note };
}

/** Describes the problems that are open at `toMs`. The note lists ended outages, which they would otherwise hide. */
function describeOpen(
  incident: Incident,
  problems: readonly Problem[],
  { fromMs, toMs }: Range,
): Description {
  const { open = [], ended = [] } = Object.groupBy(problems.toSorted(compareSeriousness), ({ endedAtMs }) =>
    endedAtMs === null || endedAtMs > toMs ? 'open' : 'ended',
  );
  const [worst] = open;
  const isCurrent = incident.problems.every(
    ({ startedAtMs, endedAtMs }) => Math.max(startedAtMs, endedAtMs ?? 0) <= toMs,
  );
  // The incident's title describes it as it is now, and can cover several problems.
  const first = isCurrent
    ? problems.find((each) => open.includes(each) && each.severity === worst?.severity)
    : worst;
  // Without an open problem, the incident only waits for its recovery to be confirmed.
  const outages =
    worst === undefined
      ? []
      : ended.filter((each) => (each.endedAtMs ?? toMs) >= fromMs && isOutageOfItsOwn(each));
  const texts = uniqueOf(outages.map(pastTextOf));
  const more = texts.length > MAX_ENDED ? [counted(texts.length - MAX_ENDED, 'more problem')] : [];
  const over = [...texts.slice(0, MAX_ENDED), ...more].join(' · ');
  return {
    atMs: first === undefined || first === problems[0] ? incident.startedAtMs : first.startedAtMs,
    predicate: isCurrent ? incident.title : (worst?.text ?? incident.title),
    note: over === '' ? 'not resolved' : `not resolved. Already over: ${over}`,
    ...(over !== '' && { isPartlyOver: true }),
  };
}

const isOutageOfItsOwn = ({ causedBy, cause, severity }: Problem): boolean =>
  severity === 'critical' || (causedBy === undefined && cause !== 'workload-down');

function toEntry(incident: Incident, range: Range): Entry {
  const { toMs } = range;
  const { id, endedAtMs } = incident;
  const problems = incident.problems.filter((each) => each.startedAtMs < toMs);
  const { predicate, note, ...times } =
    endedAtMs !== null && endedAtMs <= toMs
      ? describeResolved(incident, problems, endedAtMs)
      : describeOpen(incident, problems, range);
  return {
    id: entryIdOfIncident(id),
    ...times,
    kind: 'failed',
    action: 'incident',
    result: 'failed',
    people: [],
    projects: uniqueOf(
      problems.map(({ subject }) => (subject.kind === 'instance' ? (subject.project ?? 'default') : null)),
    ),
    members: uniqueOf(problems.map(({ subject }) => subject.member)),
    instances: uniqueOf(problems.map(instanceOf)),
    subject: null,
    phrase: { predicate, page: ['incidents', id] },
    ...(note && { note }),
  };
}

const OF_MEMBER: ReadonlySet<string> = new Set(['answering', 'status', 'reboot', 'daemon-restart']);
const SYMPTOMS: ReadonlySet<string> = new Set([...OF_MEMBER, 'pool', 'network', 'instance-problem']);

function isSymptomOf(
  { action, atMs, members: [member], instances: [instance] }: Entry,
  problem: Problem,
): boolean {
  const { subject, cause, startedAtMs, startedAfterMs = startedAtMs, endedAtMs } = problem;
  // A reboot is detected a moment after the member's return.
  if (atMs < startedAfterMs - MINUTE_MS || atMs > (endedAtMs ?? Infinity) + MINUTE_MS) return false;
  switch (subject.kind) {
    case 'cluster':
      return action === 'answering' || action === 'status';
    case 'member':
      // `workload-down` describes the instances of a member, not the member itself.
      return OF_MEMBER.has(action) && subject.name === member && cause !== 'workload-down';
    case 'instance':
      return action === 'instance-problem' && instance === instanceOf(problem);
    default:
      return action === subject.kind && (subject.member ?? member) === member;
  }
}

/** The result is not sorted. */
export function withIncidents(
  entries: readonly Entry[],
  incidents: readonly Incident[],
  range: Range,
): Entry[] {
  const marked = entries.map((entry) => {
    const incident =
      SYMPTOMS.has(entry.action) &&
      incidents.find(({ problems }) => problems.some((each) => isSymptomOf(entry, each)));
    return incident ? { ...entry, partOf: entryIdOfIncident(incident.id) } : entry;
  });
  return [...marked, ...incidents.map((each) => toEntry(each, range))];
}
