// Runs the doctor against real clusters. Faults and exit codes: proxy/features/doctor/ and proxy/features/doctor/command.test.ts.

import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import {
  type TestInstallation,
  configureCluster,
  createInstallation,
  messagesOf,
} from '#features/doctor/testing/installation.ts';
import type { Identity, TestCluster } from '../clusters/cluster.ts';
import { realIncus, realLxd } from '../contract/targets.ts';
import { runProxy, startProxy } from '../proxy-process.ts';
import { faultsOf } from './doctor.ts';

for (const target of [await realLxd(), await realIncus(6)]) {
  describe(`doctor on ${target.title}`, () => {
    if ('missing' in target) {
      it.skip(`not here: ${target.missing}`);
      return;
    }

    let cluster: TestCluster;
    let installation: TestInstallation;
    beforeAll(async () => {
      cluster = await target.start();
    });
    afterAll(() => cluster?.close());
    beforeEach(async () => {
      installation = await createInstallation();
    });
    afterEach(() => installation.dispose());

    /** Configures only one endpoint, so the other members must be discovered. */
    const configure = (identity: Identity): Promise<void> =>
      configureCluster(installation, {
        restricted: identity,
        serverCertPem: cluster.serverCertPem,
        endpoints: cluster.endpoints.slice(0, 1),
      });

    it('reports healthy members and a read-only certificate', async () => {
      await configure(cluster.restricted);
      const findings = await installation.examine();
      expect(faultsOf(findings)).toEqual([]);
      for (const [index, name] of cluster.memberNames.entries()) {
        const url = cluster.endpointOf(name);
        const subject = index === 0 ? `prod ${url}` : `prod ${name} ${url}`;
        const checks = findings.filter((each) => each.subject === subject);
        expect(checks.map(({ check }) => check)).toEqual([
          'tcp',
          'tls',
          'pin',
          'trust',
          'round-trip',
          'clock',
        ]);
        const { skewMs = NaN, uncertaintyMs = 0 } = checks.at(-1)?.figures ?? {};
        expect(Math.abs(skewMs)).toBeLessThanOrEqual(uncertaintyMs);
      }
      expect(messagesOf(findings, 'rights')).toEqual(
        expect.arrayContaining([
          expect.stringMatching(/^ok .*restricted, with no project.*read-only/),
          expect.stringMatching(/^note .*warnings/),
        ]),
      );
    });

    it('flags an unrestricted certificate', async () => {
      await configure(cluster.admin);
      expect(faultsOf(await installation.examine())).toMatchObject([
        {
          finding: 'warning',
          check: 'rights',
          what: expect.stringMatching(/unrestricted: .*instances.*cluster members/),
        },
      ]);
    });

    if (target.product === 'incus') return;

    it('does not interfere with a running Rollcall', async ({ onTestFinished }) => {
      await configure(cluster.restricted);
      const proxy = await startProxy({ cwd: installation.dir });
      onTestFinished(async () => {
        await proxy.stop();
      });
      const findings = await installation.examine();
      expect(faultsOf(findings)).toEqual([]);
      expect(messagesOf(findings, 'history')).toContainEqual(expect.stringMatching(/^ok .*: readable, /));

      const { stdout, stderr } = await runProxy({ cwd: installation.dir, args: ['doctor', '--json'] });
      expect(stderr).toBe('');
      expect(JSON.parse(stdout).findings).toContainEqual(
        expect.objectContaining({ check: 'lock', finding: 'note', figures: { pid: proxy.pid } }),
      );
      expect((await proxy.stop()).code).toBe(0);
    });
  });
}
