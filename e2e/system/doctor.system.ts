// Runs `rollcall doctor` against healthy and broken real clusters.
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Identity, TestCluster } from '../clusters/cluster.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { makeIdentity } from '../clusters/identity.ts';
import { realIncus, realLxd } from '../contract/targets.ts';
import { type ProcessResult, runProxy, startProxy } from '../proxy-process.ts';
import { runDoctorToCompletion } from './doctor.ts';

const Report = z.object({
  worst: z.enum(['ok', 'note', 'warning', 'problem']),
  findings: z.array(
    z.object({
      check: z.string(),
      subject: z.string(),
      finding: z.string(),
      what: z.string(),
      remedy: z.nullable(z.string()),
      figures: z.record(z.string(), z.number()),
    }),
  ),
});
type Report = z.infer<typeof Report>;

const linesOf = (report: Report, ...findings: string[]): string[] =>
  report.findings
    .filter(({ finding }) => findings.includes(finding))
    .map(({ check, subject, what }) => `${check} ${subject}: ${what}`);

// The unit tests cover the simulated cluster.
for (const target of [await realLxd(), await realIncus(6)]) {
  describe(`doctor on ${target.title}`, () => {
    if ('missing' in target) {
      it.skip(`not here: ${target.missing}`);
      return;
    }

    let cluster: TestCluster;
    let dir: string;
    beforeAll(async () => {
      cluster = await target.start();
    });
    afterAll(() => cluster?.close());
    beforeEach(async () => {
      dir = await mkdtemp(join(tmpdir(), 'rollcall-doctor-'));
    });
    afterEach(() => rm(dir, { recursive: true, force: true }));

    /** Configures only one endpoint, so the other members must be discovered. */
    const settings = async (leader: string, more: Record<string, string> = {}) => ({
      LXD_CLUSTER_NAME: 'prod',
      LXD_ENDPOINTS: cluster.endpointOf(leader),
      LXD_CLIENT_CERT: cluster.files.clientCert,
      LXD_CLIENT_KEY: cluster.files.clientKey,
      LXD_SERVER_CERT: cluster.files.serverCert,
      ...more,
    });
    const as = async (identity: Identity): Promise<Record<string, string>> => {
      const place = join(dir, 'keys');
      await mkdir(place);
      const { clientCert, clientKey } = await writeFiles(place, identity, cluster.serverCertPem);
      return { LXD_CLIENT_CERT: clientCert, LXD_CLIENT_KEY: clientKey };
    };
    const run = (env: Record<string, string>, ...args: string[]): Promise<ProcessResult> =>
      runDoctorToCompletion(() => runProxy({ cwd: dir, args: ['doctor', ...args], env }));
    const examine = async (env: Record<string, string>): Promise<Report & { code: number | null }> => {
      const { code, stdout, stderr } = await run(env, '--json');
      expect(stderr).toBe('');
      return { ...Report.parse(JSON.parse(stdout)), code };
    };

    it('reports healthy members and a read-only certificate', async () => {
      const leader = await cluster.leader();
      const report = await examine(await settings(leader));
      expect(linesOf(report, 'warning', 'problem')).toEqual([]);
      expect(report.code).toBe(0);
      for (const name of cluster.memberNames) {
        const url = cluster.endpointOf(name);
        const subject = name === leader ? `prod ${url}` : `prod ${name} ${url}`;
        const checks = report.findings.filter((each) => each.subject === subject);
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
      expect(linesOf(report, 'ok')).toContain(
        "rights prod: Rollcall's certificate is restricted, with no project, and is read-only",
      );
      expect(linesOf(report, 'note').join('\n')).toContain('warnings');
    });

    it('flags an unrestricted certificate', async () => {
      const report = await examine(await settings(await cluster.leader(), await as(cluster.admin)));
      expect(report.code).toBe(1);
      expect(linesOf(report, 'warning')).toEqual([
        expect.stringMatching(
          /^rights prod: Rollcall's certificate is unrestricted: .*instances.*cluster members/,
        ),
      ]);
    });

    if (target.product === 'incus') return;

    it('does not interfere with a running Rollcall', async () => {
      const env = await settings(await cluster.leader());
      const proxy = await startProxy({ cwd: dir, env });
      try {
        const report = await examine(env);
        expect(linesOf(report, 'warning', 'problem')).toEqual([]);
        expect(linesOf(report, 'note')).toContain(
          `lock ${join(dir, 'data')}: Rollcall is running as process ${proxy.pid}`,
        );
        expect(linesOf(report, 'ok').join('\n')).toMatch(/^history .*rollcall\.db: readable, /m);
      } finally {
        expect((await proxy.stop()).code).toBe(0);
      }
    });

    it('reports a TLS failure for a frozen member', async () => {
      const leader = await cluster.leader();
      const frozen = cluster.memberNames.find((name) => name !== leader) ?? '';
      await cluster.freeze(frozen);
      try {
        const report = await examine(await settings(leader));
        expect(linesOf(report, 'problem')).toEqual([
          expect.stringContaining(
            `tls prod ${frozen} ${cluster.endpointOf(frozen)}: TLS failed: the server accepted the connection`,
          ),
        ]);
        expect(report.code).toBe(2);
        const { stdout } = await run(await settings(leader));
        expect(stdout).toMatch(/^problem +tls +prod .*TLS failed.*\n +→ .*hung/m);
      } finally {
        await cluster.thaw(frozen);
      }
    });

    it('reports an untrusted certificate, and both fingerprints for a wrong pin', async () => {
      const leader = await cluster.leader();
      const stranger = await examine(await settings(leader, await as(await makeIdentity('stranger'))));
      expect(linesOf(stranger, 'problem')).toEqual([
        expect.stringMatching(
          /^trust prod .*: the server does not trust Rollcall's certificate \([0-9a-f]{64}\)$/,
        ),
      ]);
      const pin = 'ab'.repeat(32);
      const wrong = await examine(
        await settings(leader, { LXD_SERVER_CERT: '', LXD_SERVER_FINGERPRINT: pin }),
      );
      expect(linesOf(wrong, 'problem')).toEqual([
        expect.stringContaining(
          `presents the certificate ${cluster.serverFingerprint}, but the pin is ${pin}`,
        ),
      ]);
      expect(wrong.code).toBe(2);
    });
  });
}
