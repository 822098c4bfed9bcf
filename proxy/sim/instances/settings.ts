import { mergeConfig } from '../config.ts';
import { hashOf, hexDigits, pick, seededRandom, seededUuid, serial } from '../random.ts';
import type { Random } from '../random.ts';
import type { Device, Instance } from './instance.ts';

/** Prefix of every secret in instance configuration and devices, so that tests can detect leaks. */
export const secretPrefix = 'sim-secret-';

/** The `expanded_*` fields include the values inherited from the profile. */
export type Settings = {
  config: Record<string, string>;
  devices: Record<string, Device>;
  expanded_config: Record<string, string>;
  expanded_devices: Record<string, Device>;
};

/** The `default` profile. */
const profile = {
  config: {
    'cloud-init.vendor-data':
      '#cloud-config\npackage_update: true\npackages:\n  - qemu-guest-agent\n  - htop\n',
    'snapshots.expiry': '2w',
    'snapshots.schedule': '@daily',
  },
  devices: { eth0: { name: 'eth0', network: 'br0', type: 'nic' } },
};

const userData = (name: string, random: Random): string =>
  `#cloud-config\nhostname: ${name}\nusers:\n  - name: deploy\n    sudo: ALL=(ALL) NOPASSWD:ALL\n` +
  `    passwd: ${secretPrefix}${serial(random, 16, hexDigits)}\nwrite_files:\n  - path: /etc/app/credentials\n` +
  `    permissions: '0600'\n    content: |\n      database=postgres://app:${secretPrefix}${serial(random, 12, hexDigits)}@db/app\n`;

const images = ['ubuntu 24.04', 'ubuntu 22.04', 'Debian bookworm', 'Alpine 3.20'];

const volatileConfig = ({ lastPower }: Instance, random: Random): Record<string, string> => ({
  'volatile.base_image': serial(random, 64, hexDigits),
  'volatile.cloud-init.instance-id': seededUuid(random),
  'volatile.eth0.hwaddr': `00:16:3e:${serial(random, 2, hexDigits)}:00:01`,
  'volatile.idmap.current': '[{"Isuid":true,"Isgid":false,"Hostid":1000000,"Nsid":0,"Maprange":1000000000}]',
  'volatile.last_state.power': lastPower,
  'volatile.uuid': seededUuid(random),
  'volatile.uuid.generation': seededUuid(random),
});

const addedMacs = ({ id, devices }: Instance): Record<string, string> =>
  Object.fromEntries(
    Object.entries(devices)
      .filter(([key, { type, hwaddr }]) => type === 'nic' && key !== 'eth0' && hwaddr === undefined)
      .map(([key]) => {
        const digits = serial(seededRandom(hashOf(`${id}/${key}`)), 6, hexDigits);
        return [`volatile.${key}.hwaddr`, `00:16:3e${digits.replaceAll(/../g, ':$&')}`];
      }),
  );

const staticNic = ({ project, name }: Instance): Device => {
  const hash = hashOf(`${project}/${name}`);
  const address = `10.42.${(hash >>> 8) % 256}.${2 + (hash % 250)}`;
  return { 'ipv4.address': address, name: 'eth0', network: 'br0', type: 'nic' };
};

/**
 * Generates an instance's configuration deterministically from the seed. Like a real configuration, it is 2
 * to 4 kB of JSON and contains secrets.
 */
export function settingsOf(instance: Instance, seed: number): Settings {
  const name = instance.originalName ?? instance.name;
  const random = seededRandom(hashOf(`${seed}/${instance.project}/${name}`));
  const isContainer = instance.type === 'container';
  const generated = {
    'cloud-init.user-data': userData(name, random),
    'environment.API_TOKEN': `${secretPrefix}${serial(random, 24, hexDigits)}`,
    'image.description': `${pick(random, images)} amd64`,
    'image.type': isContainer ? 'squashfs' : 'disk-kvm.img',
    'limits.cpu': String(1 + Math.floor(random() * 4)),
    'limits.memory': `${2 ** Math.floor(random() * 4)}GiB`,
    ...(isContainer ? { 'security.nesting': 'true' } : { 'security.secureboot': 'false' }),
    'user.password': `${secretPrefix}${serial(random, 10, hexDigits)}`,
    ...volatileConfig(instance, random),
    ...addedMacs(instance),
  };
  const config = sorted(mergeConfig(generated, instance.config));
  const devices: Record<string, Device> = {
    ...(hashOf(name) % 2 === 0 ? { eth0: staticNic({ ...instance, name }) } : {}),
    root: { path: '/', pool: instance.pool, size: `${10 * (1 + Math.floor(random() * 8))}GiB`, type: 'disk' },
    ...instance.devices,
  };
  return {
    config,
    devices,
    expanded_config: sorted({ ...profile.config, ...config }),
    expanded_devices: sorted({ ...profile.devices, ...devices }),
  };
}

/** Go serializes maps in key order. */
const sorted = <Value>(map: Record<string, Value>): Record<string, Value> =>
  Object.fromEntries(Object.entries(map).toSorted(([one], [other]) => (one < other ? -1 : 1)));
