// Tests enrollment with a real cluster's trust token. Product-specific behavior is tested on both LXD and
// Incus.

import { chmod, chown, mkdir, readFile, readdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ClustersResponse } from '#core/wire/api.ts';
import { Enrollment } from '#core/wire/enrollment.ts';
import { eventually } from '../contract/eventually.ts';
import { realIncus, realLxd } from '../contract/targets.ts';
import { runProxy, startProxy } from '../proxy-process.ts';
import { type EnrollFixture, prodAt, useEnrollFixture } from './enroll-fixture.ts';
import { getJson } from './http.ts';

/** Preload script that takes Rollcall's port just before Rollcall listens on it for the second time. */
const TAKE_PORT = `
  import { Server } from 'node:net';
  const { listen } = Server.prototype;
  let calls = 0;
  Server.prototype.listen = function (options, ...rest) {
    if (options?.port > 0 && ++calls === 2) listen.call(new Server().unref(), options);
    return listen.call(this, options, ...rest);
  };`;

const expectLive = (proxyUrl: string, { cluster }: EnrollFixture): Promise<void> =>
  eventually(async () => {
    const { verdict, snapshot } = await prodAt(proxyUrl);
    expect(verdict.level).toBe('ok');
    expect(snapshot.members.map(({ url }) => url).toSorted()).toEqual(cluster.endpoints.toSorted());
  });

for (const target of [await realLxd(), await realIncus(6)]) {
  describe(`enrollment on ${target.title}`, () => {
    if ('missing' in target) {
      it.skip(`not here: ${target.missing}`);
      return;
    }
    const fixture = useEnrollFixture(target);

    it('enrolls with a token and shows the cluster', async () => {
      const { cluster, dir, enroll, modeOf } = fixture;
      await writeFile(join(dir, 'rollcall.yaml'), '# mine\nlisten: 127.0.0.1:0\n');
      const token = await fixture.token();
      const { code, stdout, stderr } = await enroll('--name', 'prod', token);
      expect([code, stderr]).toEqual([0, '']);
      expect(stdout).toMatch(
        /^Added prod: \S+ \S+, 3 members\.\ncertificate {2}restricted, with no project\n/,
      );
      expect(stdout).toMatch(/^can read .*members, groups, hardware/m);
      expect(stdout).toMatch(/^cannot read .*warnings/m);
      expect(stdout).toMatch(/^can change {3}nothing$/m);
      expect(await readFile(join(dir, 'rollcall.yaml'), 'utf8')).toContain('# mine\nlisten: 127.0.0.1:0\n');
      expect(await readFile(join(dir, 'prod-cluster.crt'), 'utf8')).toBe(cluster.serverCertPem);
      for (const file of ['prod.key', 'prod.crt', 'prod-cluster.crt']) expect(await modeOf(file)).toBe(0o600);

      const proxy = await startProxy({ cwd: dir });
      try {
        await expectLive(proxy.url, fixture);
      } finally {
        const { stdout: said, stderr: warned } = await proxy.stop();
        const key = (await fixture.pair()).keyPem.split('\n')[1] ?? '';
        expect(key).toHaveLength(64);
        for (const text of [said, warned, stdout]) {
          expect(text).not.toContain(key);
          expect(text).not.toContain(token);
        }
      }
    });

    it('warns about the write access of project and unrestricted certificates', async () => {
      const { cluster, dir, enroll } = fixture;
      const named = await enroll(await cluster.printTrustToken('rollcall', ['default']));
      expect(named.code).toBe(0);
      expect(named.stdout).toContain('restricted to default');
      expect(named.stderr).toContain('this certificate can change instances, profiles of default');
      const all = await enroll(await cluster.printTrustToken('rollcall', null));
      expect(all.stdout).toMatch(/^certificate {2}unrestricted$/m);
      expect(all.stdout).toMatch(/^can read .*warnings/m);
      expect(all.stderr).toContain('storage pools');
      // Each cluster gets its own files.
      const keys = (await readdir(dir)).filter((file) => file.endsWith('.key')).toSorted();
      expect(keys).toEqual([`${cluster.product}-2.key`, `${cluster.product}.key`]);
    });

    if (target.product === 'incus') return;

    it('shares the key with the group of a root-owned configuration, without a warning', async () => {
      const { dir, enroll, modeOf } = fixture;
      const config = join(dir, 'rollcall.yaml');
      await writeFile(config, 'listen: 127.0.0.1:0\n');
      await chown(config, 0, 4322);
      await chmod(config, 0o640);
      expect(await enroll('--name', 'prod', await fixture.token())).toMatchObject({ code: 0, stderr: '' });
      expect(await stat(join(dir, 'prod.key'))).toMatchObject({ uid: 0, gid: 4322 });
      expect(await modeOf('prod.key')).toBe(0o640);
      expect(await runProxy({ cwd: dir, args: ['check'] })).toMatchObject({ code: 0, stderr: '' });
    });

    /** Sends the same request as the web UI. */
    const enrollAt = async (url: string): Promise<void> => {
      const response = await fetch(`${url}/api/enrolment`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', 'x-rollcall': '1' },
        body: JSON.stringify({ token: await fixture.token(), name: 'prod' }),
      });
      const enrollment = Enrollment.parse(await response.json());
      expect(enrollment).toMatchObject({ name: 'prod', members: 3, restart: null });
    };

    it('enrolls through the HTTP API and shows the cluster without a restart', async () => {
      const proxy = await startProxy({ cwd: fixture.dir });
      try {
        await enrollAt(proxy.url);
        await expectLive(proxy.url, fixture);
        const { body } = await getJson(`${proxy.url}/api/clusters`);
        expect(ClustersResponse.parse(body).clusters.map(({ key }) => key)).toEqual(['prod']);
      } finally {
        const { code, stdout } = await proxy.stop();
        // The reload happens in the same process, so the signal stops the current server.
        expect(code).toBe(0);
        expect(stdout.match(/^Rollcall \S+ is at .*$/gm)?.map((line) => line.includes(proxy.url))).toEqual([
          true,
          true,
        ]);
      }
    });

    it('exits cleanly on a signal right after enrollment and keeps the cluster', async () => {
      const proxy = await startProxy({ cwd: fixture.dir });
      await enrollAt(proxy.url);
      const { code, stderr } = await proxy.stop();
      expect([code, stderr]).toEqual([0, '']);
      expect(await readFile(join(fixture.dir, 'rollcall.yaml'), 'utf8')).toContain('name: prod');
    });

    it('exits with an error if its port is taken during the reload', async ({ onTestFinished }) => {
      const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(TAKE_PORT)}` };
      const proxy = await startProxy({ cwd: fixture.dir, env });
      onTestFinished(async () => {
        await proxy.stop();
      });
      await enrollAt(proxy.url);
      const { code, stderr } = await proxy.ended();
      expect(code).toBe(2);
      expect(stderr).toMatch(new RegExp(`^rollcall: listen: ${new URL(proxy.url).host} is in use; .*\\n$`));
    });

    it('leaves no files when rejected, and keeps the token valid if a local check fails', async () => {
      const { dir, enroll } = fixture;
      const token = await fixture.token();
      // Local checks run first, so a failure does not consume the token.
      await writeFile(join(dir, 'prod.key'), 'mine');
      const taken = await enroll('--name', 'prod', token);
      expect(taken.code).toBe(2);
      expect(taken.stderr).toMatch(/^rollcall: \S*prod\.key cannot be written: the file already exists; /);
      await mkdir(join(dir, 'other'));
      const config = ['--config', 'other/rollcall.yaml'];
      expect((await enroll(...config, '--name', 'prod', token)).code).toBe(0);
      const again = await enroll(...config, '--name', 'again', token);
      expect(again.code).toBe(1);
      expect(again.stderr).toMatch(/^rollcall: POST \S+: 403 .*; create a new token /);
      expect(again.stderr).not.toContain(token);
      expect((await readdir(join(dir, 'other'))).toSorted()).toEqual([
        'prod-cluster.crt',
        'prod.crt',
        'prod.key',
        'rollcall.yaml',
      ]);
    });

    it('rejects a server that does not match the fingerprint in the token', async () => {
      const { cluster, dir, enroll } = fixture;
      const json = Buffer.from(await fixture.token(), 'base64').toString();
      const other = json.replace(cluster.serverFingerprint, 'ab'.repeat(32));
      const { code, stderr } = await enroll(Buffer.from(other).toString('base64'));
      expect(code).toBe(1);
      expect(stderr).toContain(`the pin is ${'ab'.repeat(32)}`);
      expect(await readdir(dir)).toEqual([]);
    });
  });
}
