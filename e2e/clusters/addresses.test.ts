import { once } from 'node:events';
import { createServer, isIPv4 } from 'node:net';
import { expect, it } from 'vitest';
import { freeNetwork, randomNetwork, randomNetwork6 } from './addresses.ts';

it('picks only loopback addresses and non-ephemeral ports', () => {
  for (const draw of [(min: number) => min, (_: number, max: number) => max - 1]) {
    for (const member of [1, 250]) {
      const { host, port } = randomNetwork(draw).addressOf(member);
      expect(isIPv4(host)).toBe(true);
      expect(host).toMatch(/^127\./);
      for (const each of [port, randomNetwork6(draw).addressOf(member).port]) {
        expect(each).toBeGreaterThanOrEqual(1024);
        expect(each).toBeLessThan(32_768);
      }
    }
  }
});

it('throws RangeError for a member number out of range', () => {
  const { addressOf } = randomNetwork();
  expect(() => addressOf(0)).toThrow(RangeError);
  expect(() => addressOf(251)).toThrow(RangeError);
});

// macOS can bind only 127.0.0.1 of the loopback range.
it.runIf(process.platform === 'linux')('skips a network that has an address in use', async () => {
  const taken = await freeNetwork(3);
  const free = await freeNetwork(3);
  const server = createServer();
  server.listen(taken.addressOf(2));
  await once(server, 'listening');
  const offered = [taken, taken, free];
  try {
    expect(await freeNetwork(3, () => offered.shift() ?? free)).toBe(free);
    await expect(freeNetwork(3, () => taken)).rejects.toThrow('no free loopback addresses');
  } finally {
    server.close();
  }
});
