import { MIGRATED, STOP_EVENTS } from '#core/domain/instances/instance-events.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import type { JoinedAction } from './joined-action.ts';
import { TOKEN_ENDED, eventIn, operationIn } from './records.ts';

/**
 * Names a person only on direct evidence. Rollcall knows who used its certificate. Otherwise, the event names the
 * client, or else the operation. Of the operations of a move, members start all but the oldest.
 */
export function findPeople({ main, records }: JoinedAction): string[] {
  const operator = records.find(({ source }) => source.kind === 'action');
  if (operator !== undefined) return operator.people;
  if (main.people.length > 0) return main.people;
  if (main.action === TOKEN_ENDED) return uniqueOf(records.flatMap(({ people }) => people));
  const event = eventIn(main);
  if (event?.requestor?.protocol === 'cluster' || event?.edit?.inherited) return [];
  const isStop = (action: string): boolean => STOP_EVENTS.has(action) && STOP_EVENTS.has(main.action);
  const requests = records
    .filter(({ action, source }) => action === main.action || isStop(action) || source.kind === 'change')
    .filter(
      (each) =>
        each.people.length > 0 &&
        (operationIn(each) !== undefined || main.instances.length === 0 || isStop(each.action)),
    )
    .toSorted((a, b) => a.fromMs - b.fromMs);
  const people = uniqueOf(requests.flatMap((each) => each.people));
  return main.action === MIGRATED || people.length === 1 ? people.slice(0, 1) : [];
}
