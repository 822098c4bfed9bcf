/** Turns stored rows into entries. */

import { PROFILE_UPDATED } from '#core/domain/edits/edit-events.ts';
import { STOP_EVENTS } from '#core/domain/instances/instance-events.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { ProductOfVersion } from './describe-change.ts';
import { describe } from './describe.ts';
import type { Entry } from './entry.ts';
import { JOIN_REACH_MS, joinRecords } from './join.ts';
import { type JoinedAction, isMaintenance } from './joined-action.ts';
import { classify } from './kinds.ts';
import { findPeople } from './people.ts';
import { MAINTENANCE_STARTED, type StoredRows, changeIn, eventIn, listRecords } from './records.ts';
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

function findRequestTime({ records }: JoinedAction): number | undefined {
  const requests = records.filter(
    ({ source: { kind }, action }) =>
      kind === 'operation' || kind === 'action' || action === MAINTENANCE_STARTED,
  );
  return requests.length === 0 ? undefined : Math.min(...requests.map(({ fromMs }) => fromMs));
}

/** `recordIds` are those of the rows that the entry stands for. */
export type BuiltEntry = { entry: Entry; recordIds: string[] };

/** The result is not sorted. */
export function buildEntries(rows: StoredRows, productOf: ProductOfVersion = () => undefined): BuiltEntry[] {
  const actions = joinRecords(listRecords(rows)).map((each) => ({ ...each, people: findPeople(each) }));
  const routineOf = findRoutine(actions);
  return actions.map((joined) => {
    const { main, records, people } = joined;
    const { id, action, result, path, project, formerly } = main;
    // The edit of a profile belongs to the instances that it has reached.
    const instances =
      action === PROFILE_UPDATED ? uniqueOf(records.flatMap((each) => each.instances)) : main.instances;
    // On Incus, an operation has the time of its last progress, and not that of its end.
    const end = isMaintenance(joined) ? records.find(eventIn) : undefined;
    const atMs = Math.max(main.atMs, end?.atMs ?? 0);
    const startedAtMs = findRequestTime(joined);
    const maintenanceOf = records.map((each) => eventIn(each)?.maintenanceOf).find(Boolean);
    const isOperatorAction = records.some(
      (each) => each.source.kind === 'action' || eventIn(each)?.operator !== undefined,
    );
    const [routine, leaves] = [routineOf(joined), findState(joined)];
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
      ...(path && { source: path }),
      ...(startedAtMs !== undefined && { startedAtMs }),
      ...(routine && { routine }),
      ...(leaves && { leaves }),
      ...(formerly && { formerly }),
      ...(maintenanceOf && instances.length > 0 && { maintenanceOf }),
      ...(isOperatorAction && { isOperatorAction }),
    };
    return { entry: { ...entry, kind: classify(entry) }, recordIds: records.map((each) => each.id) };
  });
}
