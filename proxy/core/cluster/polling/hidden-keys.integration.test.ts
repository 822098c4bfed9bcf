import { expect, test } from 'vitest';
import { MINUTE, SECOND } from '#core/domain/testing/snapshots.ts';
import { connectAs, identityFor } from '#core/lxd/testing/connect.ts';
import { createUserKeys } from '#core/lxd/user-keys.ts';
import { startCluster } from '#testing/watch.ts';

const KEYS = { 'user.rollcall.watch': 'true', 'user.rollcall.ignore': 'oom-kills' };
const KEPT = { watch: true, ignore: 'oom-kills' };

async function begin(scriptlet: 'current' | 'outdated') {
  const cluster = await startCluster({ version: 'incus-7.8', who: 'restricted', instances: 0 });
  const { control } = cluster.sim;
  await control.setScriptlet(scriptlet);
  await control.createInstance({ name: 'pay', member: 'node-2', status: 'Running', config: KEYS });
  await control.createVolume({ name: 'uploads', member: 'node-2', pool: 'local' });
  const server = { isFailing: false };
  const userKeys = createUserKeys('secret');
  const watching = cluster.watch({
    intervalMs: 10 * SECOND,
    userKeys: () => userKeys,
    // Leaves `KEYS` as the only sensitive keys.
    alter: (_path, body) => body.replaceAll(/"(?:cloud-init|environment|user(?!\.rollcall))\./g, '"other.'),
    fails: (path) => server.isFailing && path.startsWith('/1.0/certificates/'),
  });
  const reading = (name = 'pay') => watching.register.instances.lastReading({ project: 'default', name });
  await cluster.until(() => expect(reading()).toBeDefined());
  await cluster.pass(20 * SECOND);
  return { ...cluster, ...watching, control, server, reading };
}

test('keeps the settings if the keys vanish before any poll has explained it', async () => {
  const { control, pass, reading, server, latest } = await begin('current');
  await control.loseEvents(true);
  await control.setScriptlet('outdated');
  await pass(3 * MINUTE);
  expect(latest().trust.grant?.scriptletLacks).toBeUndefined();
  expect(reading()).toMatchObject({ ...KEPT, hasHiddenKeys: true });
  server.isFailing = true;
  await pass(3 * MINUTE);
  expect(reading()).toMatchObject(KEPT);
});

test('does not give the settings to a new instance of the same name, and reads its own after the update', async () => {
  const { control, pass, reading } = await begin('current');
  await control.setScriptlet('outdated');
  await pass(2 * MINUTE);
  await control.deleteInstance({ name: 'pay' });
  await control.createInstance({ name: 'pay', member: 'node-2', status: 'Running', config: KEYS });
  await pass(10 * SECOND);
  expect([reading()?.hasHiddenKeys, reading()?.watch]).toEqual([true, undefined]);

  await control.setScriptlet('current');
  await pass(20 * SECOND);
  expect(reading()).toMatchObject(KEPT);
});

test('drops the settings if the last sensitive key is really unset', async () => {
  const { control, pass, reading } = await begin('current');
  await control.configureInstance({
    name: 'pay',
    config: { 'user.rollcall.watch': '', 'user.rollcall.ignore': '' },
  });
  await pass(10 * SECOND);
  expect([reading()?.hasHiddenKeys, reading()?.watch, reading()?.ignore]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test('notices within two minutes that an upgrade has outdated the scriptlet', async () => {
  const { sim, watch, pass } = await startCluster({ version: 'incus-7.8', who: 'restricted', instances: 0 });
  await sim.control.setScriptlet('outdated');
  let isUpgraded = false;
  const { latest } = watch({
    intervalMs: 10 * SECOND,
    alter: (_path, body) => (isUpgraded ? body : body.replace('"authorization_view_sensitive",', '')),
  });
  await pass(MINUTE);
  expect(latest().trust.grant?.scriptletLacks).toEqual(['volumes', 'operations']);
  isUpgraded = true;
  await pass(2 * MINUTE);
  expect(latest().trust.grant?.scriptletLacks).toEqual(['volumes', 'operations', 'user-keys']);
});

test('keeps the settings of an instance that is renamed', async () => {
  const { control, pass, reading, sim, urlOf } = await begin('current');
  await control.setScriptlet('outdated');
  await control.exitInstance({ name: 'pay' });
  await pass(10 * SECOND);
  const admin = connectAs(identityFor({ viewer: sim.admin, serverFingerprint: sim.serverFingerprint }));
  await admin.send(urlOf(1), 'POST', '/1.0/instances/pay', { name: 'billing' });
  await pass(2 * MINUTE);
  expect(reading('billing')).toMatchObject({ ...KEPT, hasHiddenKeys: true });
});

test('lists the custom volumes soon after the scriptlet is updated', async () => {
  const { control, pass, register } = await begin('outdated');
  await pass(MINUTE);
  expect(register.volumes.list()).toContainEqual({ pool: 'local', isDenied: true });
  await control.setScriptlet('current');
  await pass(MINUTE);
  expect(register.volumes.list()).toMatchObject([{ pool: 'local', name: 'uploads' }]);
});
