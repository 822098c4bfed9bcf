import { closableClock, sleep, systemClock } from '../clock.ts';
import type { Clock } from '../clock.ts';
import type { MemberView, SimControl } from './control.ts';
import type { Methods } from './fault.ts';
import { pick, seededRandom } from './random.ts';
import type { Random } from './random.ts';

export type StoryOptions = {
  /** Divides all durations. Use the same value as for the cluster. */
  speed?: number;
  seed?: number;
  clock?: Clock;
};

export type StoryControl = Methods<
  Pick<
    SimControl,
    'members' | 'evacuate' | 'restore' | 'freeze' | 'thaw' | 'changeLeader' | 'slow' | 'stop' | 'start'
  >
>;

type Stage<Control> = {
  control: Control;
  random: Random;
  /** The duration is scaled by `speed`. */
  pass: (seconds: number) => Promise<void>;
  /** Picks a random healthy member that matches `fits`, if any. */
  someone: (fits: (member: MemberView) => boolean) => Promise<MemberView | undefined>;
};

/** One step of a scenario and the pause after it, in seconds at speed 1. */
export type Scene<Control> = { act: (stage: Stage<Control>) => Promise<void>; quietSeconds: number };

/**
 * Runs the steps in a loop. `stop` interrupts the current step without undoing it. A step that fails, for
 * example because a user also changed the cluster, is skipped.
 */
export function play<Control extends Pick<StoryControl, 'members'>>(
  control: Control,
  scenes: readonly Scene<Control>[],
  beginsAfterSeconds: number,
  { speed = 1, seed = 1, ...options }: StoryOptions,
): { stop(): void } {
  const clock = closableClock(options.clock ?? systemClock);
  const random = seededRandom(seed);
  const pass = (seconds: number) => sleep(clock, (seconds * 1000) / speed);
  const someone: Stage<Control>['someone'] = async (fits) => {
    const members = await control.members();
    const fit = members.filter((member) => member.status === 'Online' && !member.frozen && fits(member));
    return pick(random, fit);
  };
  const go = async (): Promise<void> => {
    await pass(beginsAfterSeconds);
    for (;;) {
      for (const { act, quietSeconds } of scenes) {
        await act({ control, random, pass, someone }).catch(() => {});
        await pass(quietSeconds);
      }
    }
  };
  void go();
  return { stop: () => clock.close() };
}

const follower = (member: MemberView): boolean => !member.leader;

/**
 * Each step affects one member and then undoes its fault, so quorum is never at risk. The first step is
 * visible within 30 s.
 */
const scenes: readonly Scene<StoryControl>[] = [
  {
    quietSeconds: 25,
    async act({ control, someone, pass }) {
      const member = await someone(follower);
      if (!member) return;
      await control.evacuate(member.name);
      await pass(35);
      await control.restore(member.name);
    },
  },
  {
    quietSeconds: 40,
    async act({ control, someone, pass }) {
      const member = await someone((candidate) => follower(candidate) && candidate.role === 'voter');
      if (!member) return;
      await control.freeze(member.name);
      await pass(40);
      await control.thaw(member.name);
    },
  },
  {
    quietSeconds: 30,
    async act({ control, someone }) {
      const heir = await someone((candidate) => follower(candidate) && candidate.role === 'voter');
      if (heir) await control.changeLeader(heir.name);
    },
  },
  {
    quietSeconds: 35,
    async act({ control, someone, pass }) {
      const member = await someone(() => true);
      if (!member) return;
      await control.slow(member.name, 800);
      await pass(30);
      await control.slow(member.name, 0);
    },
  },
  {
    quietSeconds: 60,
    async act({ control, someone, pass }) {
      const member = await someone((candidate) => follower(candidate) && candidate.role !== 'voter');
      if (!member) return;
      await control.stop(member.name);
      await pass(45);
      await control.start(member.name);
    },
  },
];

/**
 * Runs the demo scenario: an evacuation, a freeze, a leader change, a slow member and a restart, with pauses
 * in between.
 */
export const startStory = (control: StoryControl, options: StoryOptions = {}): { stop(): void } =>
  play(control, scenes, 15, options);
