import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '#core/domain/time.ts';
import { baselineOf, startCluster } from '#testing/polled-cluster.ts';
import { waitFor } from '#testing/wait-for.ts';
import { checkReadiness } from './readiness.ts';
import { detectReboot } from './reboot.ts';
import { detectBlockingUpgrade } from './upgrade.ts';
import { verifyMember } from './verify.ts';

const failedWith = (text: string) => ({ ok: false, message: expect.stringContaining(text) });

describe('detectReboot', () => {
  it('accepts a reset uptime, but not a daemon restart', async () => {
    const { sim, cluster } = await startCluster({ version: 'incus-7' });
    const baseline = await baselineOf(cluster, 'node-2');
    const detect = () => detectReboot(cluster, 'node-2', baseline, Date.now);
    await sim.control.stop('node-2');
    expect(await detect()).toBeNull();
    await sim.control.start('node-2');
    await waitFor(async () => expect((await baselineOf(cluster, 'node-2')).pid).not.toBe(baseline.pid));
    expect(await detect()).toBeNull();
    await sim.control.reboot({ member: 'node-2' });
    await waitFor(async () =>
      expect(await detect()).toEqual({ evidence: 'uptime', kernel: baseline.kernel }),
    );
  });

  it('detects a reboot that was so long ago that the uptime exceeds the baseline', async () => {
    const { cluster } = await startCluster({ version: 'incus-7' });
    const current = await baselineOf(cluster, 'node-2');
    const bootAtMs = current.takenAtMs - (current.uptimeS ?? 0) * 1000;
    const detect = (takenAtMs: number) =>
      detectReboot(cluster, 'node-2', { ...current, takenAtMs, uptimeS: 600 }, Date.now);
    expect(await detect(bootAtMs - HOUR_MS)).toMatchObject({ evidence: 'uptime' });
    expect(await detect(bootAtMs + 600_000)).toBeNull();
  });

  it('distinguishes a daemon restart from a new kernel on LXD 5.0', async () => {
    const { sim, cluster } = await startCluster({ version: 'lxd-5.0' });
    const baseline = await baselineOf(cluster, 'node-2');
    const detect = () => detectReboot(cluster, 'node-2', baseline, Date.now);
    expect(await detect()).toBeNull();
    await sim.control.stop('node-2');
    await sim.control.start('node-2');
    await waitFor(async () => expect(await detect()).toMatchObject({ evidence: 'daemon-restart' }));
    await sim.control.reboot({ member: 'node-2', kernel: '9.1' });
    await waitFor(async () => expect(await detect()).toEqual({ evidence: 'kernel', kernel: '9.1' }));
  });
});

it('retains the instances of an earlier attempt in the baseline', async () => {
  const { sim, cluster } = await startCluster();
  const first = await baselineOf(cluster, 'node-2');
  await sim.control.stopInstance({ name: 'web' });
  expect((await baselineOf(cluster, 'node-2')).running).toEqual([]);
  expect((await baselineOf(cluster, 'node-2', first)).running).toMatchObject([{ name: 'web' }]);
});

it('is ready for a restore only if the member responds and its pools and networks are available', async () => {
  const { sim, cluster } = await startCluster();
  const check = () => checkReadiness(cluster, 'node-2');
  await sim.control.setNetwork({ name: 'lan', type: 'bridge' });
  await sim.control.evacuate('node-2');
  await sim.control.stop('node-2');
  expect(await check()).toEqual(failedWith('node-2 is not responding'));
  await sim.control.start('node-2');
  await waitFor(async () => expect(await check()).toEqual({ ok: true }));
  await sim.control.setPoolAvailable('node-2', 'local', false);
  await sim.control.setNetworkAvailable('node-2', 'lan', false);
  expect(await check()).toMatchObject({ ok: false });
  // The first probe of the new daemon cancels a costly request that is open. A run repeats the check too.
  await waitFor(async () =>
    expect(await check()).toEqual(failedWith('storage pool local and network lan are unavailable')),
  );
});

it('verifies that the instances that were running are running on the member again', async () => {
  const { sim, cluster } = await startCluster();
  await sim.control.createInstance({ name: 'idle', member: 'node-2' });
  const baseline = await baselineOf(cluster, 'node-2');
  const verify = (member = 'node-2') => verifyMember(cluster, member, baseline);
  await sim.control.evacuate('node-2');
  expect(await verify()).toEqual(failedWith('node-2 is Evacuated'));
  await sim.control.restore('node-2');
  expect(await verify()).toEqual({ ok: true });
  expect(await verify('node-3')).toEqual(failedWith('web is still on node-2'));
  await sim.control.stopInstance({ name: 'web' });
  expect(await verify()).toEqual(failedWith('web is Stopped on node-2'));
  await sim.control.deleteInstance({ name: 'web' });
  expect(await verify()).toEqual(failedWith('web no longer exists'));
});

it('explains that an upgrade of the evacuated member requires upgrading the others', async () => {
  const { sim, cluster } = await startCluster({ version: 'lxd-6' });
  await sim.control.evacuate('node-2');
  expect(detectBlockingUpgrade(cluster, Date.now)).toBeNull();
  await sim.control.upgrade('node-2');
  await waitFor(async () =>
    expect(detectBlockingUpgrade(cluster, Date.now)).toMatch(
      /upgraded on node-2.*upgraded now.*node-1 and node-3/,
    ),
  );
});
