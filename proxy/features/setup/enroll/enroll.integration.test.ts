// Uses the simulator. Only LXD 5.0 and Incus 6 are also tested against real servers, in e2e/system.

import { afterEach, describe, expect, it } from 'vitest';
import { describeGrant } from '#core/domain/access/grant.ts';
import { versionNames } from '#sim/versions.ts';
import { type Scene, CONFIG, at, scene } from '#testing/enrollment.ts';
import { adviceFor, listOf } from './advice.ts';

let here: Scene;
afterEach(() => here.sim.close());

const enrolled = async (token: string, more = {}) => {
  const outcome = await here.enroll(token, more);
  if (!outcome.ok) throw new Error(outcome.error.what);
  return outcome.value;
};

describe.each(versionNames)('enrollment on the simulated %s', (version) => {
  it('gets read-only access with a restricted certificate', async () => {
    here = await scene(version);
    const done = await enrolled(await here.token([]));
    const identity = done.hasIdentities ? 'rollcall' : undefined;
    expect(done.grant).toEqual({ kind: 'restricted', projects: [], groups: [], identity });
    expect(describeGrant(done.grant)).toBe('restricted, with no project');
    expect(listOf(done.rights.writes, 'allowed')).toBe('nothing');
    expect(done.rights.writes.every(({ right }) => right === 'refused')).toBe(true);
    expect(listOf(done.rights.reads, 'allowed')).toContain('members, groups, hardware');
    expect(listOf(done.rights.reads, 'refused')).toContain('warnings');
    expect(adviceFor(done).warning).toBe(null);
    expect(done.endpoints.toSorted()).toEqual(here.sim.endpoints.toSorted());
    expect([...here.place.files.keys()].toSorted()).toEqual(
      [CONFIG, at('prod.crt'), at('prod.key'), at('prod-cluster.crt')].toSorted(),
    );
    expect(here.place.files.get(at('prod-cluster.crt'))).toBe(here.sim.serverCertPem);
  });

  it('warns about the write access of a project or unrestricted certificate', async () => {
    here = await scene(version);
    const named = await enrolled(await here.token(['default']), { name: 'named' });
    expect(describeGrant(named.grant)).toBe('restricted to default');
    const { warning } = adviceFor(named);
    expect(warning).toContain('can change instances, profiles of default,');
    expect(warning).toContain(
      named.hasIdentities
        ? 'a read-only group'
        : { lxd: 'a metrics certificate', incus: 'the authorization scriptlet' }[named.product],
    );
    const all = await enrolled(await here.token(null), { name: 'all' });
    expect(all.grant?.kind).toBe('unrestricted');
    expect(listOf(all.rights.writes, 'allowed')).toBe(
      'instances, profiles, storage pools, cluster groups, cluster members',
    );
    expect(adviceFor(all).warning).toContain(
      all.hasIdentities
        ? 'enroll as an identity in a read-only group'
        : 'a restricted certificate with no projects and add',
    );
  });

  it('leaves no files behind if the token was already used', async () => {
    here = await scene(version);
    const token = await here.token([]);
    await enrolled(token, { name: 'first' });
    const files = [...here.place.files.keys()];
    const again = await here.enroll(token, { name: 'second' });
    expect(again).toMatchObject({ ok: false, error: { kind: 'server' } });
    expect(JSON.stringify(again)).not.toContain(token);
    expect([...here.place.files.keys()]).toEqual(files);
  });
});

describe.each(['lxd-5.21', 'lxd-6'] as const)('an identity on the simulated %s', (version) => {
  it('has read-only access to all monitored data in a viewer group', async () => {
    here = await scene(version);
    const done = await enrolled(await here.identityToken(['viewers']));
    expect(done.grant).toEqual({ kind: 'identity', projects: [], groups: ['viewers'], identity: 'rollcall' });
    expect(describeGrant(done.grant)).toBe('an identity in the group viewers');
    expect(listOf(done.rights.reads, 'refused')).toBe('nothing');
    expect(done.rights.reads.every(({ right }) => right === 'allowed')).toBe(true);
    expect(done.rights.writes).toEqual([]);
    expect(adviceFor(done)).toEqual({ warning: null, better: null });
  });

  it('has no access to projects without a group', async () => {
    here = await scene(version);
    const done = await enrolled(await here.identityToken([]));
    expect(describeGrant(done.grant)).toBe('an identity in no group');
    expect(listOf(done.rights.reads, 'refused')).toBe('operations, instances of all projects, warnings');
    expect(done.rights.writes).toEqual([]);
    expect(adviceFor(done)).toEqual({
      warning: null,
      better: expect.stringMatching(/lxc auth identity group add tls\/rollcall viewers$/),
    });
  });

  it('is suggested after enrolling a restricted certificate', async () => {
    here = await scene(version);
    const done = await enrolled(await here.token([]));
    expect(done.hasIdentities).toBe(true);
    expect(adviceFor(done).better).toContain('lxc auth identity create tls/rollcall-viewer --group viewers');
  });

  it('cannot redeem its token twice', async () => {
    here = await scene(version);
    const token = await here.identityToken([]);
    await enrolled(token);
    const again = await here.enroll(token, { name: 'second' });
    expect(again).toMatchObject({ ok: false, error: { kind: 'server' } });
    expect(JSON.stringify(again)).not.toContain(token);
  });
});

it.each([
  ['incus-6', 'enroll --scriptlet --name prod'],
  ['lxd-5.0', 'enroll --metrics --name prod'],
] as const)('suggests the read-only method of %s, which has no identities', async (version, command) => {
  here = await scene(version);
  const { better } = adviceFor(await enrolled(await here.token([])));
  expect(better).toContain(command);
  expect(better).not.toContain('identity');
});

it('does not redeem the token unless the files are writable', async () => {
  here = await scene('lxd-5.0');
  const token = await here.token([]);
  here.place.full.add(at('prod.crt'));
  expect(await here.enroll(token)).toMatchObject({
    ok: false,
    error: { kind: 'settings', what: `${at('prod.crt')} cannot be written: ENOSPC` },
  });
  expect(here.place.files.size).toBe(0);
  here.place.full.clear();
  await enrolled(token);
});

it('advises removing files that are in the way only if no cluster uses them', async () => {
  here = await scene('lxd-5.0');
  const token = await here.token([]);
  for (const file of ['prod.key', 'prod.crt']) here.place.files.set(at(file), 'earlier');
  expect(await here.enroll(token)).toMatchObject({
    error: { inBrowser: { remedy: expect.stringContaining('remove them') } },
  });
  here.place.files.set(CONFIG, 'clusters:\n  - { name: renamed, clientCert: ./prod.crt }\n');
  expect(await here.enroll(token)).toMatchObject({
    error: {
      what: `${at('prod.crt')} already exists, and ${CONFIG} uses it`,
      remedy: expect.not.stringContaining('remove'),
      inBrowser: { remedy: 'enter another name' },
    },
  });
});

it('advises another name if the cluster already trusts a certificate with the name of the token', async () => {
  here = await scene('lxd-6');
  await enrolled(await here.token([], 'same'));
  expect(await here.enroll(await here.token([], 'same'), { name: 'second' })).toMatchObject({
    error: { remedy: expect.stringContaining('with a name that') },
  });
});
