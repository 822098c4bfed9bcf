/** Finds the rows behind a count of the band. */

import { affectedLists } from '~domain/briefing/affected-instances.ts';
import { instanceId, isRunningStatus } from '~domain/instances/instance.ts';
import { nameList } from '~domain/problems/phrases.ts';
import type { InstanceGroup } from '~wire/account.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import type { AffectedScope } from '#web/core/url/affected.ts';
import { parseList } from '#web/core/url/lists.ts';
import type { Findings } from './findings.ts';
import type { InstanceRow } from './instance-rows.ts';

/** A group records only some names. The others are recognized by their project, their member and their status. */
function isAmongUnnamed(
  row: InstanceRow,
  { state, member, omitted, count, instances }: InstanceGroup,
): boolean {
  const { project, location, evacuatedFrom, status, lastKnown, down, isAway } = row;
  const isOfProject = omitted?.some((each) => each.project === project) ?? true;
  const origin = state === 'moved' ? evacuatedFrom : location;
  const isOfMember = member === null ? state === 'dependent' || isAway === true : origin === member;
  if (count === instances.length || !isOfProject || !isOfMember) return false;
  return state === 'down' ? down !== undefined : isRunningStatus(lastKnown?.status ?? status);
}

export function affectedRows(
  rows: readonly InstanceRow[],
  briefing: readonly Pick<BriefingItem, 'key' | 'instances'>[],
  { affected, problem, project, member, skip = 0 }: AffectedScope,
): InstanceRow[] {
  const groups = (briefing.find(({ key }) => key === problem)?.instances ?? []).filter(
    (each) => member === undefined || each.member === member,
  );
  const own = groups.filter(({ state }) => state === affected);
  const stateById = new Map(
    affectedLists(groups).flatMap(({ state, instances }) =>
      instances.map((each, index) => [instanceId(each), index < skip ? 'skipped' : state]),
    ),
  );
  const projects = parseList(project ?? '');
  return rows.filter((row) => {
    if (projects.length > 0 && !projects.includes(row.project)) return false;
    const state = stateById.get(instanceId(row));
    return state === undefined ? own.some((group) => isAmongUnnamed(row, group)) : state === affected;
  });
}

/**
 * Adds the rows that the problem no longer lists, but that have not been seen running. `earlier` are the IDs that the
 * page showed before. It is null on a page that has just opened, which cannot tell them from the other unknown rows.
 */
export function rowsInScope(
  rows: readonly InstanceRow[],
  { briefing, isListCurrent }: Pick<Findings, 'briefing' | 'isListCurrent'>,
  scope: AffectedScope,
  earlier: ReadonlySet<string> | null,
): InstanceRow[] {
  const listed = new Set(affectedRows(rows, briefing, scope));
  const projects = parseList(scope.project ?? '');
  const mayBeAffected = ({ project, location, status, lastKnown, down }: InstanceRow): boolean =>
    (projects.length === 0 || projects.includes(project)) &&
    (scope.member ?? location) === location &&
    (down !== undefined || isRunningStatus(lastKnown?.status ?? status));
  if (earlier === null) return listed.size > 0 || isListCurrent ? [...listed] : rows.filter(mayBeAffected);
  return rows.filter(
    (row) => listed.has(row) || (earlier.has(instanceId(row)) && !isRunningStatus(row.status)),
  );
}

/** Returns a sentence such as `Only the affected instances in shop are listed.` */
export function describeScope({ project = '', member, skip }: AffectedScope): string {
  const origin = member === undefined ? '' : ` of ${member}`;
  const place = project === '' ? '' : ` in ${nameList(parseList(project))}`;
  return `Only the ${skip === undefined ? '' : 'remaining '}affected instances${origin}${place} are listed.`;
}
