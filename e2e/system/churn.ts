/** Changes a simulated cluster continuously and records the changes for comparison. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { SimControl } from '#sim/control.ts';

/** A description that was set at `atMs` (ms UTC). */
export type DescriptionChange = { atMs: number; member: string; description: string };

export type Churn = {
  /** Oldest first, including each member's initial description. */
  readonly turns: readonly DescriptionChange[];
  /** Finishes the current step, which leaves every member running and restored. */
  stop(): Promise<void>;
};

/** Short enough for several changes per poll. */
const PACE_MS = 60;

/**
 * Gives each member in turn a unique description. Meanwhile kills, starts, evacuates and restores one
 * follower at a time, so the cluster stays available.
 */
export async function startChurn(control: SimControl): Promise<Churn> {
  const views = await control.members();
  const names = views.map(({ name }) => name);
  const turns: DescriptionChange[] = views.map(({ name, description }) => ({
    atMs: Date.now(),
    member: name,
    description,
  }));
  let stopped = false;

  const describe = async (): Promise<void> => {
    for (let number = 1; !stopped; number += 1) {
      const member = names[number % names.length] ?? '';
      const description = `v${number}`;
      turns.push({ atMs: Date.now(), member, description });
      await control.setDescription(member, description);
      await sleep(PACE_MS);
    }
  };
  const until = async (member: string, status: string): Promise<void> => {
    for (;;) {
      const view = (await control.members()).find(({ name }) => name === member);
      if (view?.status === status) return;
      await sleep(PACE_MS);
    }
  };
  const injectFaults = async (): Promise<void> => {
    for (let round = 0; !stopped; round += 1) {
      const leader = await control.leader();
      const followers = names.filter((name) => name !== leader);
      const member = followers[round % followers.length] ?? '';
      if (round % 2 === 0) {
        await control.kill(member);
        await until(member, 'Offline');
        await control.start(member);
        await until(member, 'Online');
      } else {
        await control.evacuate(member);
        await control.restore(member);
      }
    }
  };
  const both = Promise.all([describe(), injectFaults()]);
  // Prevents an unhandled rejection. `stop` rethrows the error.
  both.catch(() => undefined);
  return {
    turns,
    async stop() {
      stopped = true;
      await both;
    },
  };
}
