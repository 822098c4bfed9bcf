/** Turns stored rows into entries. */

import { STOP_EVENTS } from '#core/domain/instances/instance-events.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { type ProductOfVersion, describe, findPeople } from './describe.ts';
import type { Entry } from './entry.ts';
import { JOIN_REACH_MS, type JoinedAction, joinRecords } from './join.ts';
import { classify } from './kinds.ts';
import { type StoredRows, changeIn, eventIn, listRecords } from './records.ts';
import { findRoutine } from './routine.ts';

/** The entries of a period depend on the rows up to this far before and after it. */
export const ENTRY_REACH_MS = JOIN_REACH_MS + 10 * MINUTE_MS;

const STATES: ReadonlyMap<string, Entry['leaves']> = new Map([
  ...Array.from(STOP_EVENTS, (action) => [action, 'stopped'] as const),
  ['instance-started', 'running'],
  ['instance-restarted', 'running'],
  ['instance-resumed', 'running'],
  ['instance-paused', 'paused'],
]);

/** The freeze around a snapshot does not change the state. */
function findState({ main, records }: JoinedAction): Entry['leaves'] {
  if (changeIn(main) !== undefined) return undefined;
  const steps = records.filter(
    ({ action, result, isSideEffect }) => STATES.has(action) && result === 'done' && !isSideEffect,
  );
  const events = steps.filter(eventIn);
  return STATES.get(
    (events.length > 0 ? events : steps).toSorted((a, b) => a.atMs - b.atMs).at(-1)?.action ?? '',
  );
}

/** `recordIds` are those of the rows that the entry stands for. */
export type BuiltEntry = { entry: Entry; recordIds: string[] };

/** Oldest first. */
export function buildEntries(rows: StoredRows, productOf: ProductOfVersion = () => undefined): BuiltEntry[] {
  const actions = joinRecords(listRecords(rows)).map((each) => ({ ...each, people: findPeople(each) }));
  const routineOf = findRoutine(actions);
  return actions.map((joined) => {
    const { main, records, people } = joined;
    const { id, atMs, action, result, instances, project } = main;
    const [routine, leaves, previousName] = [
      routineOf(joined),
      findState(joined),
      eventIn(main)?.previousName,
    ];
    const isRename = action === 'instance-renamed' && previousName !== undefined;
    const entry = {
      id,
      atMs,
      action,
      result,
      people,
      instances,
      projects: uniqueOf([project]),
      members: uniqueOf(records.flatMap(({ members }) => members)),
      ...describe(joined, productOf),
      ...(routine && { routine }),
      ...(leaves && { leaves }),
      ...(isRename && { formerly: qualifiedName({ project: project ?? 'default', name: previousName }) }),
      ...(records.some((each) => eventIn(each)?.maintenanceOf) && { isMaintenance: true as const }),
    };
    return { entry: { ...entry, kind: classify(entry) }, recordIds: records.map((each) => each.id) };
  });
}
