import type { MaintenanceAction } from '../evacuation/rejection.ts';
import type { Instance, InstanceStatus } from '../instances/instance.ts';
import type { NewInstance } from '../instances/instances.ts';
import { maintain } from '../maintenance.ts';
import type { Requestor, Operation } from '../operations.ts';
import { statusOf } from '../status.ts';
import type { VersionName } from '../versions.ts';
import { versionNames } from '../versions.ts';
import { named, createTestWorld } from './test-world.ts';
import type { TestWorld } from './test-world.ts';

export type InstanceSpec = Partial<Omit<NewInstance, 'name' | 'member'>> & {
  on?: string;
  status?: InstanceStatus;
};

const CLIENT: Requestor = { username: 'root', protocol: 'unix', address: '@' };

/** One row for each version: `usual`, unless `exceptions` has another value. LXD 6.10 defaults to that of 6.9. */
export const perVersion = <Value>(
  usual: Value,
  exceptions: Partial<Record<VersionName, Value>> = {},
): [VersionName, Value][] => {
  const all = { 'lxd-6.10': exceptions['lxd-6'], 'incus-7.8': exceptions['incus-7'], ...exceptions };
  return versionNames.map((version) => [version, all[version] ?? usual]);
};

/** Three members on a fake clock. Instances are running containers on node-2 by default. */
export class TestCluster {
  readonly scene: TestWorld;

  constructor(version: VersionName, instances: Record<string, InstanceSpec> = {}) {
    this.scene = createTestWorld(3, 1, 0, version);
    for (const [name, { on = 'node-2', status = 'Running', ...spec }] of Object.entries(instances)) {
      const member = named(this.scene.world, on);
      const defaults = { project: 'default', type: 'container', pool: 'local' } as const;
      this.scene.instances.setStatus(
        this.scene.instances.create({ ...defaults, ...spec, name, member }),
        status,
      );
    }
  }

  /** Starts the operation without advancing the clock. */
  start(action: MaintenanceAction, mode = '', member = 'node-2'): Operation {
    return maintain(action, named(this.scene.world, member), this.scene, { mode, client: CLIENT });
  }

  /** Returns the final status of the operation, or `Lost` if its daemon died. */
  run(action: MaintenanceAction, mode = '', member = 'node-2'): string {
    const { id } = this.start(action, mode, member);
    this.scene.clock.advance(this.scene.world.timings.evacuationMs);
    return this.scene.operations.get(id)?.operation.status ?? 'Lost';
  }

  instance(name: string): Instance | undefined {
    return this.scene.instances.list().find((each) => each.name === name);
  }

  /** For example `Running on node-1`, or `deleted`. */
  stateOf(name: string): string {
    const instance = this.instance(name);
    return instance ? `${instance.status} on ${this.scene.world.get(instance.memberId)?.name}` : 'deleted';
  }

  memberStatus(name = 'node-2'): string {
    const { world, clock } = this.scene;
    return statusOf(named(world, name), clock.nowMs(), world.timings.offlineThresholdMs, world.version)
      .status;
  }
}
