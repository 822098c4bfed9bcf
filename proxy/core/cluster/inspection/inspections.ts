/** The latest addresses, sizes and snapshot times of the instances. */

import { instanceId } from '#core/domain/instances/instance.ts';
import type { Inspection } from '#core/wire/inspection.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import { type MonitoredInstance, withoutPlacement } from '#core/wire/placement.ts';
import { isStarted } from './snapshot-policy.ts';

export type SharedInspections = { kind: 'inspections'; value: [id: string, inspection: Inspection][] };

export type Inspections = {
  get(instance: InstanceRef): Inspection;
  /** Replaces the source of the data. Call it again after every change. */
  update(byId: ReadonlyMap<string, Inspection>): void;
  /** Returns the instance as the live API shows it. */
  present(instance: MonitoredInstance): Instance;
  share(): SharedInspections;
};

/** Other proxies receive the whole list, so it is sent again only after this share of it has changed. */
const RESHARE_RATIO = 0.01;

export function createInspections(
  findReplica: (instance: MonitoredInstance) => Instance['replica'],
): Inspections {
  let all: ReadonlyMap<string, Inspection> = new Map();
  let shared: SharedInspections['value'] = [];
  let changes = 0;
  const get = (instance: InstanceRef): Inspection => all.get(instanceId(instance)) ?? {};
  return {
    get,
    update(byId) {
      all = byId;
      changes += 1;
    },
    present(instance) {
      const { addresses, newestSnapshot, newestBackup } = get(instance);
      const replica = findReplica(instance);
      const currentAddresses = isStarted(instance) && addresses;
      return {
        ...withoutPlacement(instance),
        ...(currentAddresses && { currentAddresses }),
        ...(newestSnapshot && { newestSnapshot }),
        ...(newestBackup && { newestBackup }),
        ...(replica && { replica }),
      };
    },
    share() {
      if (changes > all.size * RESHARE_RATIO) {
        shared = Array.from(
          all,
          ([id, { addresses, snapshots, newestSnapshot, newestBackup, snapshotsTimedOut }]) => [
            id,
            { addresses, snapshots, newestSnapshot, newestBackup, snapshotsTimedOut },
          ],
        );
        changes = 0;
      }
      return { kind: 'inspections', value: shared };
    },
  };
}
