import { describe, expect, it } from 'vitest';
import { startSim } from '#sim/sim.ts';
import { addressOf, formatAddress } from './address.ts';
import { connectAs, identityFor } from './testing/connect.ts';

/** Long enough for a busy machine, so only a hang exceeds it. */
const SOON = { timeout: 60_000 };

describe('addressOf and formatAddress', () => {
  it.each([
    ['https://[::1]:8443', { host: '::1', port: 8443 }, '[::1]:8443'],
    ['https://[2001:db8::7]', { host: '2001:db8::7', port: 443 }, '[2001:db8::7]:443'],
    ['https://10.0.0.1:8443', { host: '10.0.0.1', port: 8443 }, '10.0.0.1:8443'],
    ['https://node-1.example', { host: 'node-1.example', port: 443 }, 'node-1.example:443'],
  ])('parse and format %s', (url, address, written) => {
    expect(addressOf(new URL(url))).toEqual(address);
    expect(formatAddress(address)).toBe(written);
  });
});

describe('a cluster with IPv6 addresses', () => {
  it('supports requests and the event socket', async ({ onTestFinished }) => {
    const sim = await startSim({ members: 1, host: '::1', speed: 10 });
    onTestFinished(() => sim.close());
    const [origin = ''] = sim.endpoints;
    expect(origin).toMatch(/^https:\/\/\[::1\]:\d+$/);
    const client = connectAs(identityFor(sim));
    expect(await client.get(origin, '/1.0', { deadlineMs: 60_000 })).toMatchObject({
      ok: true,
      value: { status: 200 },
    });
    await client.fetchFingerprint(origin);
    expect([...client.pinMismatches()]).toEqual([]);

    const { socket, end } = client.openEvents(origin, '/1.0/events?type=lifecycle');
    onTestFinished(end);
    const message = new Promise((resolve, reject) => {
      socket.addEventListener('message', ({ data }) => resolve(data));
      socket.addEventListener('close', () => reject(new Error('closed')));
    });
    await expect.poll(() => socket.readyState, SOON).toBe(1);
    await sim.control.setDescription('node-1', 'spare parts');
    expect(await message).toContain('cluster-member-updated');
  });

  it('has a pin mismatch recorded under its origin', async ({ onTestFinished }) => {
    const sim = await startSim({ members: 1, host: '::1', speed: 10 });
    onTestFinished(() => sim.close());
    const [origin = ''] = sim.endpoints;
    const client = connectAs({ ...identityFor(sim), serverFingerprint: 'ab'.repeat(32) });
    expect(await client.get(origin, '/1.0', { deadlineMs: 60_000 })).toMatchObject({
      error: { kind: 'pin-mismatch' },
    });
    expect([...client.pinMismatches().keys()]).toEqual([origin]);
  });
});
