/** Recognizes a member or an instance in the incidents from before its rename. Call within `catchStoreErrors`. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { followName } from '#core/domain/members/renames.ts';
import { type IncidentImpact, contains } from '#core/domain/summary/incident-impact.ts';
import { subjectKey, subjectsOf } from '#core/domain/summary/lead-up.ts';
import { readInstanceNames } from '#core/history/read/instance-names.ts';
import { readRenames } from '#core/history/read/member-names.ts';
import type { HistoryStore } from '#core/history/store.ts';
import type { Incident, IncidentSummary, ProblemSubject } from '#core/wire/incident.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { MemberRename } from '#core/wire/series.ts';

export type NameStore = Pick<HistoryStore, 'changes' | 'at' | 'over'>;
type Period = { fromMs: number; toMs: number };

const END_OF_TIME_MS = Number.MAX_SAFE_INTEGER;

const periodOf = ({ startedAtMs, endedAtMs }: IncidentSummary): Period => ({
  fromMs: startedAtMs,
  toMs: Math.ceil(endedAtMs ?? END_OF_TIME_MS),
});

/** Returns a function that tells whether one of `instances` had one of the qualified names during an incident. */
async function matchInstances(
  store: NameStore,
  range: Period & { cluster: string },
  instances: readonly InstanceRef[],
): Promise<(incident: IncidentSummary, names: readonly string[]) => boolean> {
  // The size limit deletes the records of a temporary name, which show that the instance had its own name before.
  const known = (await readInstanceNames(store, range, instances)).flatMap((each) =>
    each.hasRecords ? [each] : [each, { ...each, ref: each.instance }],
  );
  const periods = Map.groupBy(known, ({ ref }) => qualifiedName(ref));
  return (incident, names) => {
    const { fromMs, toMs } = periodOf(incident);
    return names.some((name) => periods.get(name)?.some((each) => each.fromMs < toMs && fromMs < each.toMs));
  };
}

const instancesOf = (incident: Incident): InstanceRef[] =>
  subjectsOf(incident).flatMap(({ kind, name, project = 'default' }) =>
    kind === 'instance' && name !== null ? { project, name } : [],
  );

/** Returns null for a removed member whose name another one has taken. */
export function underLastName(
  subject: ProblemSubject,
  renames: readonly MemberRename[],
  period: Period,
): ProblemSubject | null {
  if (subject.member === null || subject.kind === 'instance') return subject;
  const member = followName(renames, subject.member, period);
  return member === null
    ? null
    : { ...subject, member, name: subject.kind === 'member' ? member : subject.name };
}

/** Returns a function that tells whether an earlier incident shares a subject with this one. */
export async function matchSubjects(
  store: NameStore,
  incident: Incident,
): Promise<(earlier: Incident) => boolean> {
  const range = { cluster: incident.cluster, fromMs: 0, toMs: periodOf(incident).toMs };
  const renames = await readRenames(store, range);
  const hasInstance = await matchInstances(store, range, instancesOf(incident));
  const keysOf = (each: Incident): string[] =>
    subjectsOf(each).flatMap((subject) => {
      const last = subject.kind === 'instance' ? null : underLastName(subject, renames, periodOf(each));
      return last === null ? [] : subjectKey(last);
    });
  const keys = new Set(keysOf(incident));
  return (earlier) =>
    keysOf(earlier).some((key) => keys.has(key)) ||
    hasInstance(earlier, instancesOf(earlier).map(qualifiedName));
}

export type NameMatcher = (incident: IncidentSummary, impact: IncidentImpact) => boolean;

/** Returns a function that tells whether an incident affected something whose name now contains `text`. */
export async function matchCurrentNames(
  store: NameStore,
  cluster: string,
  listed: readonly Instance[],
  text: string,
): Promise<NameMatcher> {
  const range = { cluster, fromMs: 0, toMs: END_OF_TIME_MS };
  const renames = await readRenames(store, range);
  const renamed = listed.filter((each) => each.formerly !== undefined && contains(qualifiedName(each), text));
  const hasInstance = await matchInstances(store, range, renamed);
  return (incident, { members, instances }) =>
    members.some((name) => contains(followName(renames, name, periodOf(incident)) ?? name, text)) ||
    hasInstance(incident, Object.values(instances).flat());
}
