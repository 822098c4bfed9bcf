// Replaces the client certificate and a real cluster's certificate while Rollcall runs.

import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { Identity } from '../clusters/cluster.ts';
import { eventually } from '../contract/eventually.ts';
import { connectTo } from '../contract/https.ts';
import { Success } from '../contract/shapes/envelope.ts';
import { realLxd } from '../contract/targets.ts';
import { type ProxyProcess, startProxy } from '../proxy-process.ts';
import { prodAt, useEnrollFixture } from './enroll-fixture.ts';

const target = await realLxd();

describe(`certificates at ${target.title}`, () => {
  if ('missing' in target) {
    it.skip(`not here: ${target.missing}`);
    return;
  }
  const fixture = useEnrollFixture(target);

  /** Enrolls the cluster as `prod` and waits until it is healthy. */
  const startEnrolled = async (): Promise<ProxyProcess> => {
    const { code, stderr } = await fixture.enroll('--name', 'prod', await fixture.token());
    expect(code, stderr).toBe(0);
    const proxy = await startProxy({ cwd: fixture.dir });
    await eventually(async () => expect((await prodAt(proxy.url)).verdict.level).toBe('ok'));
    return proxy;
  };
  /** Each member's `auth` value for the client: `trusted` or `untrusted`. */
  const authOf = (client: Identity): Promise<unknown[]> =>
    Promise.all(
      fixture.cluster.endpoints.map(async (endpoint) => {
        const connection = connectTo(endpoint, client);
        const { metadata } = Success.parse((await connection.ask('/1.0')).body);
        await connection.close();
        return z.object({ auth: z.string() }).parse(metadata).auth;
      }),
    );

  it('renews the client certificate while Rollcall stays live', async () => {
    const { enroll, modeOf, pair } = fixture;
    const proxy = await startEnrolled();
    try {
      const old = await pair();
      const { code, stdout, stderr } = await enroll('--renew', 'prod');
      expect([code, stderr]).toEqual([0, '']);
      expect(stdout).toMatch(
        /^prod has a new key and certificate\.\ncertificate {2}restricted, with no project, /,
      );
      const next = await pair();
      expect(next.keyPem).not.toBe(old.keyPem);
      expect(await modeOf('prod.key')).toBe(0o600);
      expect(await authOf(next)).toEqual(['trusted', 'trusted', 'trusted']);
      expect(await authOf(old)).toEqual(['untrusted', 'untrusted', 'untrusted']);
      await eventually(async () => expect(proxy.output()).toContain('a new client certificate is in use'));
      const tookUpAtMs = Date.now();
      await eventually(async () => {
        const { snapshot, verdict } = await prodAt(proxy.url);
        expect(snapshot.parts.members.observedAtMs).toBeGreaterThan(tookUpAtMs);
        expect(verdict.level).toBe('ok');
      });
    } finally {
      const { stdout: said } = await proxy.stop();
      expect(said).not.toContain((await pair()).keyPem.split('\n')[1] ?? '');
    }
  });

  it('renews with a token if the old certificate was removed', async () => {
    const { cluster, enroll, pair } = fixture;
    expect((await enroll('--name', 'prod', await fixture.token())).code).toBe(0);
    const old = await pair();
    await cluster.distrust(old.certPem);
    const alone = await enroll('--renew', 'prod');
    expect(alone.code).toBe(1);
    expect(alone.stderr).toMatch(/^rollcall: prod no longer trusts .*enroll --renew prod TOKEN\n$/);
    expect(await pair()).toEqual(old);
    expect((await enroll('--renew', 'prod', await fixture.token())).code).toBe(0);
    expect(await authOf(await pair())).toEqual(['trusted', 'trusted', 'trusted']);
  });

  // Must run last: it invalidates the certificate that the other tests pin.
  it('follows an announced cluster certificate, and requires --accept otherwise', async () => {
    const { cluster, dir, enroll } = fixture;
    const before = cluster.serverFingerprint;
    const knownBy = (url: string, pin: string): Promise<void> =>
      eventually(async () => {
        const { verdict, snapshot, changes } = await prodAt(url);
        // Member status is not checked, because LXD 5.0.2 heartbeats may stop after the change.
        expect(snapshot.trust).toMatchObject({ pin, others: [] });
        expect(verdict.reasons.map(({ code }) => code)).not.toContain('certificate-mismatch');
        expect(snapshot.members.map(({ probe }) => probe.state)).toEqual(Array(3).fill('answering'));
        expect(changes.map((change) => [change.kind, change.after])).toContainEqual(['pin', pin]);
      });
    const first = await startEnrolled();
    const after = await cluster.updateCertificate();
    try {
      await knownBy(first.url, after);
    } finally {
      await first.stop();
    }
    const second = await startProxy({ cwd: dir });
    try {
      await knownBy(second.url, after);
    } finally {
      await second.stop();
    }

    // Simulates a certificate change while Rollcall was not running.
    await rm(join(dir, 'data'), { recursive: true });
    const third = await startProxy({ cwd: dir });
    try {
      await eventually(async () => {
        const { verdict, snapshot } = await prodAt(third.url);
        expect(snapshot.trust).toMatchObject({ pin: before, others: [{ fingerprint: after }] });
        expect(verdict.reasons.map(({ code }) => code)).toContain('certificate-mismatch');
      });
      const wrong = await enroll('--accept', 'ab'.repeat(32), '--name', 'prod');
      expect(wrong.code).toBe(1);
      expect(wrong.stderr).toContain('does not present the specified certificate');
      expect(await readFile(join(dir, 'prod-cluster.crt'), 'utf8')).toBe(cluster.serverCertPem);
      const accepted = await enroll('--accept', after, '--name', 'prod');
      expect(accepted.code).toBe(0);
      expect(accepted.stdout).toContain(`sha256       ${after}\nprevious     ${before}\n`);
      await knownBy(third.url, after);
    } finally {
      await third.stop();
    }
  });
});
