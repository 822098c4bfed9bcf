import { closableClock, systemClock } from '../core/util/clock.ts';
import type { Clock } from '../core/util/clock.ts';
import type { MemberView, SimControl } from './control.ts';
import type { Methods } from './fault.ts';
import { pick, seededRandom } from './random.ts';
import type { Random } from './random.ts';

export type ScenarioOptions = {
  /** The simulation speed, by which all durations are divided. It should match the cluster's speed. */
  speed?: number;
  seed?: number;
  clock?: Clock;
};

export type ScenarioControl = Methods<
  Pick<SimControl, 'members' | 'freeze' | 'thaw' | 'changeLeader' | 'slow' | 'stop' | 'start'>
>;

type StepContext<Control> = {
  control: Control;
  random: Random;
  /** Waits for `seconds` divided by the simulation speed. Returns early if the scenario is suspended. */
  wait: (seconds: number) => Promise<void>;
  /** Picks a random healthy member that matches `fits`, if any. */
  pickMember: (fits: (member: MemberView) => boolean) => Promise<MemberView | undefined>;
};

/** One step of a scenario. `quietSeconds` is the pause after the step, at normal simulation speed. */
export type ScenarioStep<Control> = {
  act: (stage: StepContext<Control>) => Promise<void>;
  quietSeconds: number;
};

export type Scenario = {
  /** Fast-forwards the current step, so that it undoes its changes, and starts no further step. */
  suspend(): Promise<void>;
  resume(): void;
  /** Interrupts the current step without undoing it. */
  stop(): void;
};

/** Runs the steps in a loop. A step that fails, for example because a user also changed the cluster, is skipped. */
export function runScenario<Control extends Pick<ScenarioControl, 'members'>>(
  control: Control,
  steps: readonly ScenarioStep<Control>[],
  startDelaySeconds: number,
  { speed = 1, seed = 1, ...options }: ScenarioOptions,
): Scenario {
  const clock = closableClock(options.clock ?? systemClock);
  const random = seededRandom(seed);
  let suspension: PromiseWithResolvers<void> | null = null;
  let currentStep = Promise.resolve();
  let endWait: (() => void) | undefined;
  const wait = (seconds: number): Promise<void> =>
    new Promise((resolve) => {
      endWait = resolve;
      if (suspension === null) clock.setTimeout(resolve, (seconds * 1000) / speed);
      else resolve();
    });
  const pickMember: StepContext<Control>['pickMember'] = async (fits) => {
    const members = await control.members();
    const fit = members.filter((member) => member.status === 'Online' && !member.frozen && fits(member));
    return pick(random, fit);
  };
  const go = async (): Promise<void> => {
    await wait(startDelaySeconds);
    for (;;) {
      for (const { act, quietSeconds } of steps) {
        while (suspension !== null) await suspension.promise;
        currentStep = act({ control, random, wait, pickMember }).catch(() => {});
        await currentStep;
        await wait(quietSeconds);
      }
    }
  };
  void go();
  return {
    suspend() {
      suspension ??= Promise.withResolvers();
      endWait?.();
      return currentStep;
    },
    resume() {
      suspension?.resolve();
      suspension = null;
    },
    stop: () => clock.close(),
  };
}

const follower = (member: MemberView): boolean => !member.leader;

/** A new user first sees a healthy cluster, for two minutes after Rollcall has started. */
const HEALTHY_SECONDS = 130;

/** Each step affects one member and then undoes its fault, so quorum is never at risk. */
const steps: readonly ScenarioStep<ScenarioControl>[] = [
  {
    quietSeconds: 40,
    async act({ control, pickMember, wait }) {
      const member = await pickMember((candidate) => follower(candidate) && candidate.role === 'voter');
      if (!member) return;
      await control.freeze(member.name);
      await wait(40);
      await control.thaw(member.name);
    },
  },
  {
    quietSeconds: 30,
    async act({ control, pickMember }) {
      const successor = await pickMember((candidate) => follower(candidate) && candidate.role === 'voter');
      if (successor) await control.changeLeader(successor.name);
    },
  },
  {
    quietSeconds: 35,
    async act({ control, pickMember, wait }) {
      const member = await pickMember(() => true);
      if (!member) return;
      await control.slow(member.name, 800);
      await wait(30);
      await control.slow(member.name, 0);
    },
  },
  {
    quietSeconds: 60,
    async act({ control, pickMember, wait }) {
      const member = await pickMember((candidate) => follower(candidate) && candidate.role !== 'voter');
      if (!member) return;
      await control.stop(member.name);
      await wait(45);
      await control.start(member.name);
    },
  },
];

/**
 * Runs the demo scenario: a freeze, a leader change, a slow member and a restart, with pauses
 * in between.
 */
export const startScenario = (control: ScenarioControl, options: ScenarioOptions = {}): Scenario =>
  runScenario(control, steps, HEALTHY_SECONDS, options);
