import { X509Certificate } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';
import { toFingerprint } from '#core/config/certificates.ts';
import { type ActionsRights, type ActionsSettings, SettingsResponse } from '#core/wire/settings.ts';
import { serve, service, sim, start, startCluster, useHarness, writes } from '#testing/actions-harness.ts';
import { remnantFinder } from '#testing/key-remnants.ts';
import { waitFor } from '#testing/wait-for.ts';
import { createRightsCache, readRights } from './actions-rights.ts';

describe('the actions certificate in /api/settings', () => {
  useHarness();
  const getSettings = async (): Promise<string> => (await service.app.inject('/api/settings')).payload;
  const getActions = async (): Promise<ActionsSettings | undefined> =>
    SettingsResponse.parse(JSON.parse(await getSettings())).clusters[0]?.actions;

  it('has its own fingerprint and rights, without a write request or a key', async () => {
    await start();
    await waitFor(async () =>
      expect(await getActions()).toMatchObject({
        fingerprint: toFingerprint(new X509Certificate(sim.admin.certPem)),
        withoutLogIn: true,
        rights: { state: 'read', grant: { kind: 'unrestricted' }, permissions: null },
      }),
    );
    expect(await writes()).toEqual([]);
    expect(remnantFinder(sim.admin.keyPem)(await getSettings())).toBeNull();
  });

  it('lists the entitlements of an identity', async () => {
    await startCluster({ members: 3, speed: 5, version: 'lxd-5.21' });
    await serve({ clientCertPem: sim.viewer.certPem, clientKeyPem: sim.viewer.keyPem });
    await waitFor(async () =>
      expect((await getActions())?.rights).toMatchObject({
        grant: { kind: 'identity' },
        permissions: [{ entitlement: 'viewer', entityType: 'server', url: '/1.0' }],
      }),
    );
  });

  it('reports a certificate that the cluster does not trust', async () => {
    await start();
    await sim.control.refuseCertificate(true);
    await waitFor(async () =>
      expect((await getActions())?.rights).toMatchObject({
        state: 'unreadable',
        reason: expect.stringContaining('trust'),
      }),
    );
  });

  it('is absent if none is configured', async () => {
    await start({}, null);
    expect(await getActions()).toBeUndefined();
  });
});

it('reports why the rights could not be read', async () => {
  const error = { kind: 'unreachable', message: 'connection refused' } as const;
  const rights = await readRights({ get: () => Promise.resolve({ ok: false, error }) }, 'ab', () => 7);
  expect(rights).toEqual({ state: 'unreadable', checkedAtMs: 7, reason: 'connection refused' });
});

describe('createRightsCache', () => {
  const rights: ActionsRights = { state: 'unreadable', checkedAtMs: 0, reason: 'timeout' };

  it('reads once for all viewers, and again for a new certificate', async () => {
    const read = vi.fn<() => Promise<ActionsRights>>().mockResolvedValue(rights);
    const cached = createRightsCache(() => 0);
    await Promise.all([cached('prod', 'a', read), cached('prod', 'a', read)]);
    expect(await cached('prod', 'a', read)).toBe(rights);
    expect(read).toHaveBeenCalledTimes(1);
    await cached('prod', 'b', read);
    expect(read).toHaveBeenCalledTimes(2);
  });

  it('returns no old result while the cluster does not respond', async () => {
    let nowMs = 0;
    const cached = createRightsCache(() => nowMs);
    await cached('prod', 'a', () => Promise.resolve(rights));
    nowMs = 3_600_000;
    expect(await cached('prod', 'a', () => new Promise(() => {}))).toBeNull();
  });
});
