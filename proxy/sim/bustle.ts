import type { InstanceView, SimControl } from './control.ts';
import type { Methods } from './fault.ts';
import { pick } from './random.ts';
import { play } from './story.ts';
import type { Scene, StoryOptions } from './story.ts';

export type BustleControl = Methods<
  Pick<
    SimControl,
    | 'members'
    | 'instances'
    | 'startOperation'
    | 'startInstance'
    | 'stopInstance'
    | 'createInstance'
    | 'deleteInstance'
  >
>;

type Stage = Parameters<Scene<BustleControl>['act']>[0] & {
  member: string;
  /** A running instance of the default project on that member, if any. */
  instance: InstanceView | undefined;
};

const project = 'default';

/** Typical user activity. No activity changes the final number of instances. */
const deeds: readonly ((stage: Stage) => Promise<void>)[] = [
  async ({ control, member, pass }) => {
    await control.startOperation({
      member,
      description: 'Downloading image',
      seconds: 40,
      stage: 'download',
      project,
      mayCancel: true,
    });
    await pass(20);
  },
  async ({ control, member, pass, random }) => {
    const name = `build-${Math.floor(random() * 10_000)}`;
    await control.startOperation({
      member,
      description: 'Creating instance',
      seconds: 20,
      stage: 'create_instance_from_image_unpack',
      project,
      instances: [name],
    });
    await pass(20);
    await control.createInstance({ name, member });
    await control.startInstance({ name });
    await pass(45);
    await control.stopInstance({ name });
    await control.deleteInstance({ name });
  },
  async ({ control, instance, pass }) => {
    if (!instance) return;
    const { name } = instance;
    await control.stopInstance({ name });
    await pass(12);
    await control.startInstance({ name });
  },
  async ({ control, member, instance, pass }) => {
    if (!instance) return;
    const work = { member, project, instances: [instance.name] };
    await control.startOperation({ ...work, description: 'Snapshotting instance', seconds: 8 });
    await pass(5);
    await control.startOperation({
      ...work,
      description: 'Backing up instance',
      seconds: 60,
      stage: 'create_backup',
    });
    await pass(30);
  },
];

const scenes = deeds.map((deed): Scene<BustleControl> => ({
  quietSeconds: 6,
  async act(stage) {
    const member = (await stage.someone(({ power }) => power === 'up'))?.name;
    if (member === undefined) return;
    const running = (await stage.control.instances()).filter(
      (each) => each.project === project && each.status === 'Running' && each.member === member,
    );
    await deed({ ...stage, member, instance: pick(stage.random, running) });
  },
}));

/** Runs instance activities and operations in a loop, independently of member faults. */
export const startBustle = (control: BustleControl, options: StoryOptions = {}): { stop(): void } =>
  play(control, scenes, 4, options);
