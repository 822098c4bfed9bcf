/** Compares the simulated `lxd-6` with observations of a real LXD 6.9. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { apiMember } from './api-member.ts';
import { lookUpFailure } from './database-failure.ts';
import { maintain } from './maintenance.ts';
import { startSim } from './sim.ts';
import { sendRequest, error } from './testing/client.ts';
import { fakeClock } from './testing/fake-clock.ts';
import { observed } from './testing/lxd-6.9.ts';
import { named, createTestWorld } from './testing/test-world.ts';
import type { TestWorld } from './testing/test-world.ts';
import type { Client } from './trust.ts';

const known: Client = {
  trust: 'restricted',
  fingerprint: 'f',
  certPem: 'c',
  projects: [],
  address: '127.0.0.1:1',
};

/** Sorted so that lists compare equal whichever member is the leader. */
const sorted = (list: readonly string[]): string[] => list.toSorted();

const listOf = ({ world, clock }: TestWorld): string[] =>
  world.members().map((member) => {
    const { status, roles } = apiMember(world, member, clock.nowMs());
    return [status, ...roles].join(' ');
  });

/**
 * Advances the clock until the condition is true. Returns the elapsed seconds, or Infinity after two minutes.
 */
function secondsUntil({ clock }: TestWorld, condition: () => boolean): number {
  for (let tenths = 0; tenths < 1200; tenths++) {
    if (condition()) return tenths / 10;
    clock.advance(100);
  }
  return Number.POSITIVE_INFINITY;
}

const expectWithin = (seconds: number, [least, most]: readonly [number, number]): void => {
  expect(seconds).toBeGreaterThanOrEqual(least);
  expect(seconds).toBeLessThanOrEqual(most);
};

/** Runs `check` on three-member clusters with random seeds and idle times. */
async function atAnyTime(check: (stage: TestWorld) => void): Promise<void> {
  await fc.assert(
    fc.property(fc.nat(1000), fc.integer({ min: 0, max: 20_000 }), (seed, atMs) => {
      const stage = createTestWorld(3, seed, 0, 'lxd-6');
      stage.clock.advance(atMs);
      expect(listOf(stage)).toEqual(observed.healthy);
      check(stage);
    }),
    { numRuns: 40 },
  );
}

describe('an LXD 6 leader', () => {
  it('is replaced 5 s after a kill, then goes Offline and loses its vote', async () => {
    await atAnyTime((stage) => {
      const { world } = stage;
      const { newLeaderAfterS, list, offlineAfterS, listAtLast } = observed.leaderKilled;
      world.powerOff(named(world, 'node-1'), 'kill');
      const electedS = secondsUntil(stage, () => world.leader() !== undefined);
      expectWithin(electedS, newLeaderAfterS);
      expect(sorted(listOf(stage))).toEqual(sorted(list));
      expectWithin(
        electedS + secondsUntil(stage, () => listOf(stage)[0]?.startsWith('Offline') === true),
        offlineAfterS,
      );
      expect(secondsUntil(stage, () => listOf(stage)[0] === 'Offline')).toBeLessThan(10);
      expect(sorted(listOf(stage))).toEqual(sorted(listAtLast));
    });
  });

  it('is replaced 15 s after a freeze, and the member list recovers seconds later', async () => {
    await atAnyTime((stage) => {
      const { world } = stage;
      const { newLeaderAfterS, rightListAfterS, listAtLast } = observed.leaderFrozen;
      world.freeze(named(world, 'node-1'));
      const electedS = secondsUntil(stage, () => world.leader() !== undefined);
      expectWithin(electedS, newLeaderAfterS);
      const isRight = (): boolean => sorted(listOf(stage)).join() === sorted(listAtLast).join();
      expectWithin(electedS + secondsUntil(stage, isRight), rightListAfterS);
    });
  });
});

it('a stopped LXD 6 follower loses its vote, and is Online soon after a restart', async () => {
  await atAnyTime((stage) => {
    const { world, clock } = stage;
    const { listAtLast, onlineAfterStartS } = observed.followerStopped;
    world.powerOff(named(world, 'node-3'), 'stop');
    clock.advance(30_000);
    expect(listOf(stage)).toEqual(listAtLast);
    world.powerOn(named(world, 'node-3'));
    const isBack = (): boolean => listOf(stage).join() === observed.healthy.join();
    const [, latestS] = onlineAfterStartS;
    expect(secondsUntil(stage, isBack)).toBeLessThanOrEqual(latestS);
  });
});

it('an evacuated member of LXD 6 has no vote until it is restored', async () => {
  await atAnyTime((stage) => {
    const { world, clock } = stage;
    const [one, two] = observed.evacuated;
    maintain('evacuate', named(world, 'node-2'), stage);
    expect(listOf(stage)).toEqual(one);
    clock.advance(5000);
    maintain('evacuate', named(world, 'node-3'), stage);
    expect(listOf(stage)).toEqual(two);
    clock.advance(5000);
    for (const name of ['node-2', 'node-3']) maintain('restore', named(world, name), stage);
    clock.advance(world.timings.evacuationMs);
    expect(listOf(stage)).toEqual(observed.healthy);
  });
});

it('LXD 6 without quorum delays and then fails lookups of trusted clients', async () => {
  const stage = createTestWorld(3, 1, 0, 'lxd-6');
  const { world, clock } = stage;
  for (const name of ['node-1', 'node-2']) world.powerOff(named(world, name), 'kill');
  for (const { afterS, code, error: text } of observed.quorumLost) {
    const response = lookUpFailure(known, world);
    clock.advance(afterS[1] * 1000);
    expect(await response).toMatchObject({ httpStatus: code, body: error(code, text) });
  }
  expect(await lookUpFailure({ ...known, trust: 'untrusted' }, world)).toBeUndefined();
});

describe('LXD 6 over HTTP', () => {
  it('responds only to untrusted clients until a leader is elected', async ({ onTestFinished }) => {
    const clock = fakeClock();
    const sim = await startSim({ members: 3, version: 'lxd-6', clock });
    onTestFinished(() => sim.close());
    await sim.control.kill('node-1');
    await sim.control.clearRequests();
    const [, second = ''] = sim.endpoints;
    const pending = sendRequest(`${second}/1.0`, { client: sim.restricted });
    // The clock is stopped, so only untrusted clients can get a response.
    const { json, status } = await sendRequest(`${second}/1.0`);
    expect(status).toBe(200);
    expect(json).toMatchObject({ metadata: { auth: 'untrusted' } });
    expect(Object.keys(Object(json).metadata).toSorted()).toEqual(observed.untrusted.fields);
    const [code, text] = observed.untrusted.error;
    expect((await sendRequest(`${second}/1.0/cluster/members`)).json).toEqual(error(code, text));
    await expect.poll(async () => (await sim.control.requests()).length).toBe(3);
    clock.advance(5000);
    expect((await pending).json).toMatchObject({ metadata: { auth: 'trusted' } });
  });

  it('holds requests to upgraded members until all members are upgraded', async ({ onTestFinished }) => {
    const clock = fakeClock();
    const sim = await startSim({ members: 3, version: 'lxd-6', clock });
    onTestFinished(() => sim.close());
    /** Keeps the simulated downtime below a second, however slow the test machine is. */
    const upgrade = async (name: string): Promise<void> => {
      const waiting = clock.pending();
      const upgraded = sim.control.upgrade(name);
      await expect.poll(() => clock.pending(), { interval: 1 }).toBeGreaterThan(waiting);
      clock.advance(800);
      await upgraded;
    };
    const [first = '', second = ''] = sim.endpoints;
    const client = sim.restricted;
    const messages = async (): Promise<unknown> => {
      const { json } = await sendRequest(`${first}/1.0/cluster/members?recursion=1`, { client });
      return Object(json).metadata.map((each: { message: string }) => each.message);
    };
    await upgrade('node-2');
    expect(await messages()).toEqual(observed.upgrade[0]);
    const answers: string[] = [];
    const waiting = [undefined, client].map(async (each) => {
      await sendRequest(`${second}/1.0`, { client: each });
      answers.push('node-2');
    });
    await upgrade('node-3');
    expect(await messages()).toEqual(observed.upgrade[1]);
    expect(await sim.control.world()).toMatchObject({ database: 'ready' });
    expect(answers).toEqual([]);
    await upgrade('node-1');
    await Promise.all(waiting);
    expect((await sendRequest(`${first}/1.0`, { client })).json).toMatchObject({
      metadata: { environment: { server_version: '6.10' } },
    });
    expect(new Set((await sim.control.members()).map(({ status }) => status))).toEqual(new Set(['Online']));
  });
});
