/** Twins are two scenarios in which Rollcall receives the same bytes at the same times, although the truth differs. */

import { afterAll, expect, test } from 'vitest';
import { Runner } from './runner.ts';
import type { Setup, Step } from './scenario.ts';

const runner = new Runner();
afterAll(() => runner.close());

const setupOf = (changes: Partial<Setup>): Setup => ({
  version: 'incus-6',
  access: 'admin',
  members: 1,
  healing: false,
  instances: [
    {
      id: 'app-1',
      project: 'default',
      member: 'node-1',
      type: 'container',
      storage: 'local',
      autostart: true,
      watch: true,
    },
  ],
  ...changes,
});

/** Each run has its own keys, so certificates, hashes and lengths differ. */
const withoutKeys = (text: string): string =>
  text
    .replaceAll(/-----BEGIN.*?-----END/gs, '')
    .replaceAll(/\b(?:[\da-f]{64}|[\da-f]{12})\b/g, '')
    .replaceAll(/^(?:Content-Length: |Sec-WebSocket-Accept: |[\da-f]+\r$).*/gim, '');

/** Returns the packets of the first scenario that the second one does not have at the same position. */
async function differences(setup: Setup, ...schedules: [Step[], Step[]]): Promise<string[]> {
  const runs = [];
  for (const steps of schedules) {
    const { received = [], log } = await runner.run({ seed: 1, setup, steps, capture: true });
    expect(log.steps).toHaveLength(steps.length);
    expect(received.length).toBeGreaterThan(100);
    runs.push(received.map(({ atMs, port, text }) => `${atMs} ${port} ${withoutKeys(text)}`));
  }
  const [one = [], other = []] = runs;
  expect(other).toHaveLength(one.length);
  return one.filter((packet, index) => packet !== other[index]);
}

function powerLossWhileKilled(atS: number, restartS: number): Step[] {
  return [
    { atS: 19, kind: 'restart-rollcall', clean: false, forS: restartS - 19 },
    { atS, kind: 'power-loss', members: ['node-1'], forS: 159 - atS },
  ];
}

const powerLosses = (members: number, restartS: number): Promise<string[]> =>
  differences(
    setupOf({ members, runsOn: 'node-1' }),
    powerLossWhileKilled(20, restartS),
    powerLossWhileKilled(99, restartS),
  );

test('a single server does not show when it lost power, once it has had a heartbeat', async () => {
  expect(await powerLosses(1, 189)).toEqual([]);
});

test('a single server shows when it lost power until its first heartbeat', async () => {
  expect((await powerLosses(1, 120))[0]).toContain('No heartbeat for');
});

test('a warning of a cluster shows when a member lost power', async () => {
  expect((await powerLosses(3, 189))[0]).toContain('Offline cluster member');
});

function blocks(setup: Setup, member: string, before: Step[]): Promise<string[]> {
  const blocked: Step[] = [...before, { atS: 40, kind: 'block', member, forS: 90 }];
  return differences(setup, [...blocked, { atS: 42, kind: 'freeze', member, forS: 70 }], blocked);
}

test('a single server without a route does not show whether it was frozen', async () => {
  expect(await blocks(setupOf({}), 'node-1', [])).toEqual([]);
});

test('only a warning shows whether an evacuated member without a route was frozen', async () => {
  const evacuation: Step = { atS: 5, kind: 'evacuate', member: 'node-2', forS: 200, fails: null };
  const packets = await blocks(setupOf({ members: 3 }), 'node-2', [evacuation]);
  expect(packets.length).toBeGreaterThan(0);
  expect(packets.filter((packet) => !packet.includes('Offline cluster member'))).toEqual([]);
});
