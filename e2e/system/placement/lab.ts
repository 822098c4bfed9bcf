/** Prepares a real cluster for the scenarios, and creates and removes their instances. */

import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as z from 'zod/mini';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { IDLE_IMAGE } from '#e2e/clusters/idle-image.ts';
import { run } from '#e2e/clusters/software.ts';
import { instanceKey, readInstances } from './observe.ts';
import type { DeviceKind, InstanceSpec, MemberRole, Scenario } from './scenario.ts';
import { connectToServer, instancePath, type ServerApi } from './server-api.ts';

export type Lab = {
  api: ServerApi;
  members: Readonly<Record<MemberRole, string>>;
  build(scenario: Pick<Scenario, 'instances' | 'schedulers'>): Promise<void>;
  /** Applies `whileAway` to the instances that have left the source. */
  changeMovedInstances(scenario: Scenario): Promise<void>;
  /** Deletes all instances. */
  clear(): Promise<void>;
};

const GROUPS: Readonly<Record<string, readonly MemberRole[]>> = {
  pair: ['source', 'second'],
  solo: ['source'],
};

const FEATURES = {
  'features.images': 'false',
  'features.storage.volumes': 'false',
  // A restricted project needs its own profiles.
  'features.profiles': 'true',
};
const MANAGED_NETWORK = 'managed';
const ROOT_DISK = { type: 'disk', path: '/', pool: 'local' };
const restrictedTo = (group: string): Record<string, string> => ({
  restricted: 'true',
  'restricted.cluster.groups': group,
  'restricted.cluster.target': 'allow',
  'restricted.containers.lowlevel': 'allow',
  ...Object.fromEntries(
    ['disk', 'nic', 'proxy', 'unix-char'].map((type) => [`restricted.devices.${type}`, 'allow']),
  ),
});
const PROJECTS: Readonly<Record<string, Record<string, string>>> = {
  shop: {},
  'only-pair': restrictedTo('pair'),
  'only-solo': restrictedTo('solo'),
};

const PROFILES: Readonly<Record<string, object>> = {
  'evacuate-stop': { config: { 'cluster.evacuate': 'stop' } },
  'evacuate-migrate': { config: { 'cluster.evacuate': 'migrate' } },
  autostart: { config: { 'boot.autostart': 'true' } },
  'with-char': { devices: { char: { type: 'unix-char', source: '/dev/zero', path: '/dev/from-profile' } } },
};

/**
 * Incus waits out this timeout for a frozen instance, 30 s by default. A running instance must keep the default: if
 * the timeout expires during its shutdown, the forced stop fails the whole operation.
 */
const shutdownTimeout = (isFrozen: boolean): Record<string, string> => ({
  'boot.host_shutdown_timeout': isFrozen ? '1' : '30',
});

const MemberSettings = z.object({
  roles: z.array(z.string()),
  failure_domain: z.string(),
  description: z.string(),
  groups: z.array(z.string()),
});

export async function prepareLab(
  cluster: TestCluster,
  onFinished: (cleanUp: () => Promise<void>) => void,
): Promise<Lab> {
  const [first = '', source = '', second = ''] = cluster.memberNames;
  const members = { first, source, second };
  const api = connectToServer(cluster, source);
  const editMember = async (role: MemberRole, changes: object): Promise<void> => {
    const path = `/1.0/cluster/members/${members[role]}`;
    await api.request('PUT', path, { ...MemberSettings.parse(await api.request('GET', path)), ...changes });
  };

  // The first instance imports the image.
  await cluster.createInstance({ name: 'first', member: source });
  await cluster.deleteInstance({ name: 'first' });
  for (const name of Object.keys(GROUPS)) await api.request('POST', '/1.0/cluster/groups', { name });
  for (const role of ['source', 'second'] as const) {
    const groups = Object.keys(GROUPS).filter((group) => GROUPS[group]?.includes(role));
    await editMember(role, { groups: ['default', ...groups] });
  }
  for (const [name, config] of Object.entries(PROJECTS)) {
    await api.request('POST', '/1.0/projects', { name, config: { ...FEATURES, ...config } });
    await api.request('PUT', `/1.0/profiles/default?project=${name}`, { devices: { root: ROOT_DISK } });
  }
  for (const project of ['default', ...Object.keys(PROJECTS)])
    for (const [name, profile] of Object.entries(PROFILES))
      await api.request('POST', `/1.0/profiles?project=${project}`, { name, ...profile });
  const bridge = await createBridge(api, cluster.memberNames, onFinished);
  const hostDirectory = join(cluster.files.dir, 'shared');
  await mkdir(hostDirectory);

  let nextId = 0;
  const createDevice = async (kind: DeviceKind): Promise<Record<string, string>> => {
    nextId += 1;
    switch (kind) {
      case 'none':
        return { type: 'none' };
      case 'proxy':
        return {
          type: 'proxy',
          bind: 'instance',
          listen: 'unix:@in',
          connect: `unix:${hostDirectory}/unused`,
        };
      case 'unix-char':
        return { type: 'unix-char', source: '/dev/zero', path: '/dev/extra' };
      case 'tpm':
        return { type: 'tpm', path: '/dev/tpm0', pathrm: '/dev/tpmrm0' };
      case 'host-directory':
        return { type: 'disk', source: hostDirectory, path: '/tmp/host' };
      case 'local-volume': {
        const name = `volume-${nextId}`;
        await api.request('POST', `/1.0/storage-pools/local/volumes/custom?target=${source}`, { name });
        return { type: 'disk', pool: 'local', source: name, path: '/tmp/volume' };
      }
      case 'nic-p2p':
        return { type: 'nic', nictype: 'p2p' };
      case 'nic-network':
        return { type: 'nic', network: MANAGED_NETWORK };
      case 'nic-bridged':
        return { type: 'nic', nictype: 'bridged', parent: bridge };
      case 'nic-macvlan':
        return { type: 'nic', nictype: 'macvlan', parent: bridge };
    }
  };

  const createInstance = async (spec: InstanceSpec): Promise<void> => {
    const devices: Record<string, object> = {};
    for (const kind of spec.devices) devices[kind] = await createDevice(kind);
    const target = spec.group === undefined ? members[spec.member] : `@${spec.group}`;
    await api.operate('POST', `/1.0/instances?project=${spec.project}&target=${target}`, {
      name: spec.name,
      ephemeral: spec.ephemeral,
      profiles: ['default', ...spec.profiles],
      config: { ...spec.config, ...shutdownTimeout(spec.status === 'Frozen') },
      devices,
      source: { type: 'image', alias: IDLE_IMAGE },
    });
    if (spec.status !== 'Stopped')
      await api.operate('PUT', instancePath(spec, '/state'), { action: 'start' });
    if (spec.status === 'Frozen')
      await api.operate('PUT', instancePath(spec, '/state'), { action: 'freeze' });
  };
  const setSchedulers = async (schedulers: Scenario['schedulers']): Promise<void> => {
    for (const role of ['first', 'second'] as const)
      await editMember(role, { config: { 'scheduler.instance': schedulers[role] } });
  };

  return {
    api,
    members,
    async build({ instances, schedulers }) {
      // Leaves the source as the only member that `--target @group` can select.
      await setSchedulers({ first: 'manual', second: 'manual' });
      for (const spec of instances) await createInstance(spec);
      await setSchedulers(schedulers);
    },
    async changeMovedInstances({ instances }) {
      const states = await readInstances(api);
      for (const spec of instances) {
        const state = states.get(instanceKey(spec));
        if (state === undefined || state.location === source) continue;
        if (spec.status === 'Frozen' || spec.whileAway === 'freeze')
          await api.request('PATCH', instancePath(spec), {
            config: shutdownTimeout(spec.whileAway === 'freeze'),
          });
        if (spec.whileAway !== undefined)
          await api.operate('PUT', instancePath(spec, '/state'), { action: spec.whileAway, force: true });
      }
    },
    async clear() {
      for (const instance of (await readInstances(api)).values()) {
        if (instance.status !== 'Stopped')
          await api.operate('PUT', instancePath(instance, '/state'), { action: 'stop', force: true });
        if (!instance.ephemeral || instance.status === 'Stopped')
          await api.operate('DELETE', instancePath(instance));
      }
    },
  };
}

/**
 * Creates an unmanaged bridge, and a managed macvlan network on it. Managed bridges are not possible: the daemons share
 * one network namespace, and each would create the same interface.
 */
async function createBridge(
  api: ServerApi,
  memberNames: readonly string[],
  onFinished: (cleanUp: () => Promise<void>) => void,
): Promise<string> {
  const bridge = `rc${randomBytes(4).toString('hex')}`;
  await run(['ip', 'link', 'add', bridge, 'type', 'bridge'], process.env);
  onFinished(async () => {
    await run(['ip', 'link', 'delete', bridge], process.env);
  });
  // A new address, even a link-local one, makes the Chromium of a concurrent test abort its pending requests.
  await run(['ip', 'link', 'set', bridge, 'addrgenmode', 'none'], process.env);
  await run(['ip', 'link', 'set', bridge, 'up'], process.env);
  const network = { name: MANAGED_NETWORK, type: 'macvlan' };
  for (const member of memberNames)
    await api.request('POST', `/1.0/networks?target=${member}`, { ...network, config: { parent: bridge } });
  await api.request('POST', '/1.0/networks', network);
  return bridge;
}
