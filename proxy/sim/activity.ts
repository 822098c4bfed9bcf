import type { InstanceView, SimControl } from './control.ts';
import type { Methods } from './fault.ts';
import { pick } from './random.ts';
import { runScenario } from './scenario.ts';
import type { Scenario, ScenarioStep, ScenarioOptions } from './scenario.ts';

export type ActivityControl = Methods<
  Pick<
    SimControl,
    | 'members'
    | 'instances'
    | 'startOperation'
    | 'cancelOperation'
    | 'startInstance'
    | 'stopInstance'
    | 'createInstance'
    | 'deleteInstance'
  >
>;

type ActivityContext = Parameters<ScenarioStep<ActivityControl>['act']>[0] & {
  member: string;
  /** A running instance in the default project on `member`, if there is one. */
  instance: InstanceView | undefined;
};

const project = 'default';

/** Simulated user activities. Each one leaves the number of instances unchanged when it finishes. */
const activities: readonly ((stage: ActivityContext) => Promise<void>)[] = [
  async ({ control, member, wait }) => {
    await control.startOperation({
      member,
      description: 'Downloading image',
      seconds: 40,
      stage: 'download',
      project,
      mayCancel: true,
    });
    await wait(20);
  },
  async ({ control, member, wait, random }) => {
    const name = `build-${Math.floor(random() * 10_000)}`;
    await control.startOperation({
      member,
      description: 'Creating instance',
      seconds: 20,
      stage: 'create_instance_from_image_unpack',
      project,
      instances: [name],
    });
    await wait(20);
    await control.createInstance({ name, member });
    await control.startInstance({ name });
    await wait(45);
    await control.stopInstance({ name });
    await control.deleteInstance({ name });
  },
  async ({ control, member, instance, wait }) => {
    if (!instance) return;
    const work = { member, project, instances: [instance.name] };
    await control.startOperation({ ...work, description: 'Snapshotting instance', seconds: 8 });
    await wait(5);
    await control.startOperation({
      ...work,
      description: 'Backing up instance',
      seconds: 60,
      stage: 'create_backup',
    });
    await wait(30);
  },
  // The restart is last, so that no service stops in the demo's first two minutes.
  async ({ control, instance, wait }) => {
    if (!instance) return;
    const { name } = instance;
    await control.stopInstance({ name });
    await wait(12);
    await control.startInstance({ name });
  },
];

const scenes = activities.map((activity): ScenarioStep<ActivityControl> => ({
  quietSeconds: 6,
  async act(stage) {
    const member = (await stage.pickMember(({ power }) => power === 'up'))?.name;
    if (member === undefined) return;
    const running = (await stage.control.instances()).filter(
      (each) => each.project === project && each.status === 'Running' && each.member === member,
    );
    await activity({ ...stage, member, instance: pick(stage.random, running) });
  },
}));

/** More than the number of operations that the activities run at the same time. */
const MAX_TRACKED_OPERATIONS = 10;

/**
 * Runs instance activities and operations in a loop, independently of member faults. Operations outlast their
 * step, so `suspend` also cancels them.
 */
export function startActivity(control: ActivityControl, options: ScenarioOptions = {}): Scenario {
  let operations: string[] = [];
  const startOperation: ActivityControl['startOperation'] = async (operation) => {
    const id = await control.startOperation(operation);
    operations = [...operations, id].slice(-MAX_TRACKED_OPERATIONS);
    return id;
  };
  const scenario = runScenario({ ...control, startOperation }, scenes, 4, options);
  return {
    ...scenario,
    async suspend() {
      await scenario.suspend();
      // Canceling a finished operation fails.
      await Promise.allSettled(operations.splice(0).map((id) => control.cancelOperation(id)));
    },
  };
}
