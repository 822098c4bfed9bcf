// Tests `enroll --scriptlet` on real Incus 6 and 7, and `enroll --metrics` on those and on LXD.

import { mkdtemp, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, expect, it } from 'vitest';
import { messagesOf } from '#features/doctor/testing/installation.ts';
import { makeAdministrator } from '../clusters/administrator.ts';
import type { Identity } from '../clusters/cluster.ts';
import { makeIdentity } from '../clusters/identity.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startReal } from '../clusters/real.ts';
import { type Software, run } from '../clusters/software.ts';
import { eventually } from '../contract/eventually.ts';
import { runProxy, startProxy } from '../proxy-process.ts';
import { examine } from './doctor.ts';
import { prodAt } from './enroll-fixture.ts';
import { FORBIDDEN_TO_ROLLCALL, rightsOf, send } from './rights.ts';

const [incus6, incus7, lxd] = await Promise.all([findIncus(6), findIncus(7), findLxd()]);

/** Starts two members with a running container on each, and enrolls a restricted certificate as `prod`. */
async function enrolledCluster(software: Software, context: TestContext) {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-access-'));
  context.onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const cluster = await startReal(software, { members: 2 });
  context.onTestFinished(() => cluster.close());
  const [first = '', second = ''] = cluster.memberNames;
  const env = {
    ...process.env,
    [software.dirVariable]: join(cluster.files.dir, 'm1'),
    [software.clientDirVariable]: join(cluster.files.dir, 'm1.client'),
  };
  /** Runs a script as an administrator on the first member would, over the Unix socket. */
  const shell = (script: string) =>
    run([...software.client.slice(0, -1), 'sh', '-c', `cd ${dir} && ${script}`], env);
  const client = (...args: string[]) => run([...software.client, ...args], env);
  await cluster.createInstance({ name: 'web', member: first });
  await cluster.createInstance({ name: 'db', member: second, project: 'shop' });
  await client('start', 'web');
  await client('start', 'db', '--project', 'shop');
  const rollcall = (...args: string[]) => runProxy({ cwd: dir, args });
  const enrolled = await rollcall('enroll', await cluster.printTrustToken('monitor', []), '--name', 'prod');
  const pair = async (name: string): Promise<Identity> => ({
    certPem: await readFile(join(dir, `${name}.crt`), 'utf8'),
    keyPem: await readFile(join(dir, `${name}.key`), 'utf8'),
  });
  return { dir, cluster, shell, client, rollcall, enrolled, pair };
}

for (const [label, software] of Object.entries({ 'Incus 6': incus6, 'Incus 7': incus7 })) {
  it.skipIf('missing' in software)(
    `${label}: the scriptlet gives Rollcall read access and keeps the rights of other clients`,
    { timeout: 300_000 },
    async (context) => {
      if ('missing' in software) return;
      const { dir, cluster, shell, client, rollcall, enrolled, pair } = await enrolledCluster(
        software,
        context,
      );
      expect(enrolled.stdout).toContain('enroll --scriptlet --name prod');
      const administrator = makeAdministrator({ ...cluster, endpoint: () => cluster.endpoints[0] ?? '' });
      const trusted = async (name: string, type: string, projects: string[] | null): Promise<Identity> => {
        const identity = await makeIdentity(name);
        const certificate = identity.certPem.replace(/-----[^-]+-----|\s/g, '');
        const json = { name, type, certificate, restricted: projects !== null, projects: projects ?? [] };
        await administrator.request({ method: 'POST', path: '/1.0/certificates', json });
        return identity;
      };
      await client('project', 'create', 'isolated');
      const others = {
        unrestricted: cluster.admin,
        'no projects': cluster.restricted,
        'project default': cluster.restrictedWithProjects,
        'project shop': await trusted('shop', 'client', ['shop']),
        'project isolated': await trusted('isolated', 'client', ['isolated']),
        metrics: await trusted('metrics', 'metrics', null),
        'metrics of shop': await trusted('shop-metrics', 'metrics', ['shop']),
        untrusted: await makeIdentity('untrusted'),
      };
      const rightsOfOthers = async () => {
        const rights: Record<string, Record<string, unknown>> = {};
        for (const [name, identity] of Object.entries(others))
          rights[name] = await rightsOf(cluster, identity);
        return rights;
      };
      const before = await rightsOfOthers();
      const proxy = await startProxy({ cwd: dir });
      context.onTestFinished(async () => {
        await proxy.stop();
      });
      const snapshot = async () => (await prodAt(proxy.url)).snapshot;
      await eventually(async () => expect((await snapshot()).rings.instances.status).toBe('refused'));

      const generate = async () => {
        const { code, stdout, stderr } = await rollcall('enroll', '--scriptlet', '--name', 'prod');
        expect(code, stderr).toBe(0);
        await writeFile(join(dir, 'access.sh'), stdout);
      };
      await generate();
      const existing = 'def authorize(details, object, entitlement):\n    return True';
      await client('config', 'set', `authorization.scriptlet=${existing}`);
      await expect(shell('sh access.sh')).rejects.toThrow('different authorization scriptlet');
      expect((await client('config', 'get', 'authorization.scriptlet')).trim()).toBe(existing);
      await shell('sh access.sh --replace');
      const backup = (await readdir(dir)).find((name) => name.startsWith('authorization-scriptlet.')) ?? '';
      expect((await readFile(join(dir, backup), 'utf8')).trim()).toBe(existing);
      expect(await shell('sh access.sh')).toContain('Installed');

      // Before Incus 7.6, viewing a volume would allow this.
      await client('storage', 'volume', 'create', 'local', 'data', '--target', cluster.memberNames[0] ?? '');
      const download = 'GET /1.0/storage-pools/local/volumes/custom/data/backups/missing/export';
      expect.soft((await send(cluster, await pair('prod'), download)).status).toBe(403);

      // The one documented difference: Incus 6 lets restricted clients read a pool but not list the pools.
      const listsPools = { 'GET /1.0/storage-pools': ['/1.0/storage-pools/local'] };
      const expected = structuredClone(before);
      if (label === 'Incus 6')
        for (const name of ['no projects', 'project default', 'project shop', 'project isolated'])
          Object.assign(expected[name] ?? {}, listsPools);
      expect.soft(await rightsOfOthers()).toEqual(expected);

      const own = await pair('prod');
      const rights = await rightsOf(cluster, own);
      expect.soft(rights).toMatchObject({
        'GET /1.0/instances?all-projects=true': ['/1.0/instances/db?project=shop', '/1.0/instances/web'],
        'GET /1.0/instances/db/state?project=shop': 200,
        'GET /1.0/storage-pools': expect.arrayContaining([expect.any(String)]),
        'GET /1.0/metrics': ['db', 'web'],
        // Incus requires write access to the server for warnings.
        'GET /1.0/warnings': 'nothing',
        ...Object.fromEntries(FORBIDDEN_TO_ROLLCALL.map((request) => [request, 'nothing'])),
      });
      const bulk = await send(cluster, own, 'PUT /1.0/instances', { state: { action: 'stop', force: true } });
      if (bulk.status === 202) await client('query', `${JSON.parse(bulk.text).operation}/wait`);
      expect.soft(await client('list', 'web', '--format=csv', '--columns=s')).toContain('RUNNING');

      // A pending token would let the holder of the key add a certificate with more rights.
      const token = await cluster.makeTrustToken('pending');
      const operations = await send(cluster, own, 'GET /1.0/operations?all-projects=true&recursion=1');
      expect.soft(operations.text.includes(token.secret)).toBe(false);
      await token.cancel();

      // Like an evacuation, the rename of a project is an operation without a project.
      await client('project', 'create', 'draft');
      await client('project', 'rename', 'draft', 'final');
      const list = 'GET /1.0/operations?all-projects=true&recursion=1';
      expect.soft((await send(cluster, own, list)).text).toContain('Renaming project');
      expect.soft((await send(cluster, others['project shop'], list)).text).not.toContain('Renaming project');
      await client('project', 'delete', 'final');

      // A certificate that is added later has no projects wherever the copy of the trust store applies.
      const later = await trusted('later', 'client', ['shop']);
      const statusOf = async (line: string) => (await send(cluster, later, line)).status;
      expect.soft(await statusOf('GET /1.0/projects/shop')).toBe(label === 'Incus 6' ? 403 : 200);
      expect.soft(await statusOf('GET /1.0/instances/db?project=shop')).toBe(403);
      expect.soft(await statusOf('GET /1.0/instances/web')).toBe(403);
      await expect(shell('sh access.sh')).rejects.toThrow('Generate the script again');

      await cluster.add('incus-3');
      expect(await client('cluster', 'list', '--format=csv')).toContain('incus-3');

      expect
        .soft(messagesOf(await examine(dir), 'rights'))
        .toContainEqual(expect.stringMatching(/^ok .*scriptlet.*every project.*read-only/));

      // The proxy was started before the scriptlet was installed.
      await expect.poll(snapshot, { timeout: 90_000 }).toMatchObject({
        trust: { grant: { scriptlet: true } },
        rings: { instances: { status: 'ok' }, operations: { status: 'ok' }, events: { status: 'ok' } },
      });
      await eventually(async () => {
        await client('config', 'set', 'db', `user.changed=${Date.now()}`, '--project', 'shop');
        expect(JSON.stringify((await prodAt(proxy.url)).events)).toContain('instance-updated');
      });

      const renewed = await rollcall('enroll', '--renew', 'prod');
      expect(renewed.stdout, renewed.stderr).toContain('enroll --scriptlet --name prod');
      await generate();
      await shell('sh access.sh --replace');
      expect(await rightsOf(cluster, later)).toEqual({
        ...expected['project shop'],
        'GET /1.0/cluster/members': expect.arrayContaining(['/1.0/cluster/members/incus-3']),
      });
      expect((await send(cluster, await pair('prod'), 'GET /1.0/instances/web')).status).toBe(200);
    },
  );
}

for (const [label, software] of Object.entries({ LXD: lxd, 'Incus 7': incus7 })) {
  it.skipIf('missing' in software)(
    `${label}: the printed command trusts a metrics certificate that can read only metrics`,
    async (context) => {
      if ('missing' in software) return;
      const { dir, cluster, shell, rollcall, pair } = await enrolledCluster(software, context);
      const created = await rollcall('enroll', '--metrics', '--name', 'prod');
      expect((await stat(join(dir, 'prod-metrics.key'))).mode & 0o777).toBe(0o600);
      expect(created.stdout).not.toContain('PRIVATE KEY');
      expect(messagesOf(await examine(dir), 'metrics')).toEqual([expect.stringMatching(/^problem /)]);

      await shell(/^cat >.*--type=metrics$/ms.exec(created.stdout)?.[0] ?? 'false');
      await eventually(async () =>
        expect((await rollcall('enroll', '--metrics', '--name', 'prod')).stdout).toContain('prod accepts'),
      );
      expect(messagesOf(await examine(dir), 'metrics')).toEqual([expect.stringMatching(/^ok /)]);
      expect(await rightsOf(cluster, await pair('prod-metrics'))).toEqual({
        ...(await rightsOf(cluster, await makeIdentity('untrusted'))),
        'GET /1.0/metrics': ['db', 'web'],
      });
    },
  );
}
