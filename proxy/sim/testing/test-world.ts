import type { Context } from '../evacuation/context.ts';
import { Instances } from '../instances/instances.ts';
import { EventBus } from '../lifecycle.ts';
import type { Member } from '../member.ts';
import { Networks } from '../networks.ts';
import { Operations } from '../operations.ts';
import { PlacementGroups } from '../placement-groups.ts';
import { Projects } from '../projects.ts';
import { seededRandom } from '../random.ts';
import { Pools } from '../storage/pools.ts';
import { Volumes } from '../storage/volumes.ts';
import { timingsAt } from '../timings.ts';
import { versions } from '../versions.ts';
import type { VersionName } from '../versions.ts';
import { World } from '../world.ts';
import { fakeClock } from './fake-clock.ts';
import type { FakeClock } from './fake-clock.ts';

export type TestWorld = Context & { clock: FakeClock };

/** Creates a cluster on a fake clock at speed 1, with members `node-1`, `node-2` and so on. */
export function createTestWorld(
  members: number,
  seed = 1,
  instanceCount = 0,
  versionName: VersionName = 'lxd-5.0',
): TestWorld {
  const clock = fakeClock();
  const version = versions[versionName];
  const events = new EventBus(clock, version);
  const random = seededRandom(seed);
  const names = Array.from({ length: members }, (_, index) => `node-${index + 1}`);
  const world = new World({
    clock,
    timings: timingsAt(1, version.timings),
    random,
    version,
    events,
    members: names.map((name) => ({ name, url: `https://${name}`, failureDomain: 'default' })),
  });
  const operations = new Operations({ clock, random, version, retentionMs: 5000, onChange: () => {} });
  const pools = new Pools({ clock, seed, memberCount: members });
  const instances = new Instances(
    {
      clock,
      events,
      version,
      seed,
      count: instanceCount,
      pools: pools.list(),
      memberOf: (id) => world.get(id),
    },
    world.members(),
  );
  const projects = new Projects(events, version.product);
  return {
    seed,
    clock,
    world,
    events,
    operations,
    instances,
    pools,
    volumes: new Volumes(),
    projects,
    networks: new Networks(projects),
    placementGroups: new PlacementGroups(),
    crash(member) {
      world.powerOff(member, 'kill');
      operations.lose(member.name);
    },
  };
}

/** Throws when there is no such member. */
export const named = (world: World, name: string): Member => {
  const member = world.find(name);
  if (!member) throw new Error(`no ${name}`);
  return member;
};
