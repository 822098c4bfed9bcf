// Rotation of the cluster certificate, as ACME does every two months.

import { describe, expect, it } from 'vitest';
import { diff } from '#core/domain/activity/diff.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { type Watching, type WatchOptions, startCluster } from '#testing/watch.ts';

async function begin(options: Partial<WatchOptions> = {}) {
  const cluster = await startCluster({ instances: 0 });
  const before = cluster.identity();
  const watch = (differs: Partial<WatchOptions> = {}): Watching =>
    cluster.watch({ identity: before, follows: true, ...differs });
  const watching = watch(options);
  await watching.settled();
  return { ...cluster, watch, watching, before };
}

const codesOf = ({ snapshots }: Watching): Set<string> =>
  new Set(snapshots.flatMap((each) => assess(each, each.observedAtMs).reasons.map(({ code }) => code)));

describe('a changed cluster certificate', () => {
  it('is accepted if announced over a connection that matched the pin', async () => {
    const { sim, watching, until } = await begin();
    const was = watching.latest();
    await sim.control.updateCertificate();
    await until(() =>
      expect(watching.latest().trust).toMatchObject({
        pin: sim.serverFingerprint,
        pinBy: 'cluster',
        others: [],
      }),
    );
    await watching.settled();
    expect(codesOf(watching)).not.toContain('certificate-mismatch');
    expect(diff(was, watching.latest())).toContainEqual(
      expect.objectContaining({
        kind: 'pin',
        before: was.trust.pin,
        after: sim.serverFingerprint,
        note: 'announced by the cluster over a connection with the old certificate',
      }),
    );
  });

  it('is rejected once all earlier connections have closed, unless CA-signed', async () => {
    const { sim, watch, until, before } = await begin();
    await sim.control.updateCertificate();
    const late = watch();
    await until(() => expect(codesOf(late)).toContain('certificate-mismatch'));
    expect(late.latest().trust.pin).toBe(before.serverFingerprint);

    // The simulator's certificates are self-signed, so the certificate is its own CA.
    const vouched = watch({ authority: { caPem: sim.serverCertPem, name: 'sim' } });
    await vouched.settled();
    expect(vouched.latest().trust).toMatchObject({ pin: sim.serverFingerprint, pinBy: 'authority' });
  });

  it('is not adopted from a removed member', async () => {
    const { sim, watching, until, during, before } = await begin();
    await during(sim.control.remove('node-3'));
    await until(() => expect(watching.latest().members).toHaveLength(2));
    await watching.settled();
    expect(new Set(watching.snapshots.map(({ trust }) => trust.pin))).toEqual(
      new Set([before.serverFingerprint]),
    );
  });
});
