/** Takes a deletion back if the same instance returns, as after a slow move or when a permission is granted again. */

import { isSameInstance } from '#core/domain/instances/identity.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { type InstanceRecord, isFinished } from '#core/domain/instances/interruption.ts';
import type { Rename } from './instance-renames.ts';
import type { Readings, Records } from './open-interruptions.ts';

type Departure = Omit<Rename, 'to'> & { record?: InstanceRecord };

export type Returns = {
  /** Call it with the record of a deleted instance before the reducer closes it. */
  keep(record: InstanceRecord): void;
  /** Reopens the records of the instances that have returned, and returns their last readings. */
  compare(previous: Readings, current: Readings['byId'], renames: readonly Rename[]): Rename[];
};

/** `hasLeft` tells how long a departure is remembered. */
export function trackReturns(records: Records, hasLeft: (id: string) => boolean): Returns {
  const departures = new Map<string, Departure>();
  return {
    keep(record) {
      const departure = departures.get(instanceId(record));
      if (departure && !isFinished(record)) departure.record = record;
    },
    compare(previous, current, renames) {
      for (const [id, from] of previous.byId)
        if (!current.has(id)) departures.set(id, { from, readAtMs: previous.readAtMs(id) });
      // A renamed instance has taken its record along.
      for (const { from } of renames) departures.delete(instanceId(from));
      return [...departures].flatMap(([id, { record, ...last }]) => {
        if (!hasLeft(id)) departures.delete(id);
        const to = current.get(id);
        if (to === undefined || !isSameInstance(last.from, to)) return [];
        const latest = records.get(id);
        if (record && (latest === undefined || isFinished(latest))) records.set(id, record);
        return { ...last, to };
      });
    },
  };
}
