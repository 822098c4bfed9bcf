import { architecturesOf } from './evacuation/targets.ts';
import type { Member } from './member.ts';
import type { Cluster } from './request.ts';
import { serverVersionOf } from './upgrades.ts';
import type { SimulatedVersion } from './versions.ts';

const allTrue = (names: readonly string[]): Record<string, string> =>
  Object.fromEntries(names.map((name) => [name, 'true']));

const kernelFeatures = allTrue([
  'idmapped_mounts',
  'netnsid_getifaddrs',
  'seccomp_listener',
  'unpriv_fscaps',
]);
const lxcFeatures = allTrue([
  'cgroup2',
  'devpts_fd',
  'idmapped_mounts_v2',
  'network_ipvlan',
  'pidfd',
  'seccomp_notify',
]);

const storageDrivers = [
  { Name: 'ceph', Version: '19.2.0', Remote: true },
  { Name: 'cephfs', Version: '19.2.0', Remote: true },
  { Name: 'dir', Version: '1', Remote: false },
  { Name: 'lvm', Version: '2.03.16(2) (2022-05-18) / 1.02.185 (2022-05-18) / 4.48.0', Remote: false },
  { Name: 'zfs', Version: '2.2.2-0ubuntu9', Remote: false },
  { Name: 'btrfs', Version: '6.6.3', Remote: false },
];

const versionOf = (driver: string): string =>
  storageDrivers.find(({ Name }) => Name === driver)?.Version ?? '1';

/** The `environment` field of `GET /1.0`. */
export function environmentOf(member: Member, cluster: Cluster) {
  const { version } = cluster.world;
  const drivers = cluster.pools.list().map(({ driver }) => driver);
  const ownName = version.keepsOldName ? member.nameAtStart : member.name;
  return {
    addresses: [new URL(member.clientUrl).host],
    architectures: architecturesOf(member),
    certificate: cluster.serverCertPem,
    certificate_fingerprint: cluster.serverFingerprint,
    driver: 'lxc | qemu',
    driver_version: '5.0.2 | 7.2.15',
    firewall: 'nftables',
    kernel: 'Linux',
    kernel_architecture: member.architecture,
    kernel_features:
      version.product === 'incus'
        ? { ...kernelFeatures, unpriv_binfmt: 'true' }
        : { ...kernelFeatures, shiftfs: 'false' },
    kernel_version: member.kernel,
    lxc_features: lxcFeatures,
    os_name: 'Ubuntu',
    os_version: '24.04',
    project: 'default',
    server: version.product,
    server_clustered: cluster.world.isClustered,
    server_event_mode: 'full-mesh',
    server_name: cluster.world.isClustered ? ownName : member.hostname,
    server_pid: member.pid,
    server_version: serverVersionOf(member, version),
    storage: drivers.join(' | '),
    storage_version: drivers.map(versionOf).join(' | '),
    storage_supported_drivers: storageDrivers,
    ...newerFields(version),
  };
}

/** Fields added in LXD 5.21. */
const newerFields = (version: SimulatedVersion) =>
  version.extensions.includes('server_version_lts')
    ? {
        server_lts: version.isLts,
        instance_types: ['container', 'virtual-machine'],
        backup_metadata_version_range: [1, 2],
      }
    : {};
