/** Makes an entry of each incident, which takes in the changes of status that it consists of. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Incident, Problem } from '#core/wire/incident.ts';
import type { Entry } from './entry.ts';

export const entryIdOfIncident = (id: string): string => `incident-${id}`;

const instanceOf = ({ subject: { kind, name, project } }: Problem): string | null =>
  kind === 'instance' && name !== null ? qualifiedName({ ...(project && { project }), name }) : null;

/** An incident can begin with a small problem, days before the one that mattered. */
function toEntry(incident: Incident, toMs: number): Entry {
  const { id, title, pastTitle, severity, startedAtMs, endedAtMs } = incident;
  const problems = incident.problems.filter((each) => each.startedAtMs < toMs);
  const worst = problems.find((each) => each.severity === severity);
  const isResolved = endedAtMs !== null && endedAtMs <= toMs;
  const predicate = isResolved ? (pastTitle ?? title) : title;
  // A past title is about hosts and instances, if any were down.
  const ofCluster =
    isResolved && pastTitle && worst?.subject.kind === 'cluster' ? (worst.pastText ?? worst.text) : '';
  // The past title of an instance's incident does not follow a host that fails later.
  const host =
    isResolved &&
    problems[0]?.subject.kind === 'instance' &&
    problems.find(({ subject }) => subject.kind === 'member');
  const isNamed = !host || predicate.includes(host.subject.name ?? '');
  const ofHost = isNamed ? '' : `later, ${host.pastText ?? host.text}`;
  const note = [ofCluster, ofHost]
    .filter((text) => !predicate.toLowerCase().includes(text.toLowerCase()))
    .concat(isResolved ? [] : 'not resolved')
    .join(', ');
  const isLaterWorse = problems[0] !== undefined && problems[0].severity !== severity;
  return {
    id: entryIdOfIncident(id),
    atMs: isLaterWorse && worst ? worst.startedAtMs : startedAtMs,
    ...(isResolved && { untilMs: endedAtMs }),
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

/** `toMs` is the end of the range. The result is not sorted. */
export function withIncidents(
  entries: readonly Entry[],
  incidents: readonly Incident[],
  toMs: number,
): Entry[] {
  const marked = entries.map((entry) => {
    const incident =
      SYMPTOMS.has(entry.action) &&
      incidents.find(({ problems }) => problems.some((each) => isSymptomOf(entry, each)));
    return incident ? { ...entry, partOf: entryIdOfIncident(incident.id) } : entry;
  });
  return [...marked, ...incidents.map((each) => toEntry(each, toMs))];
}
