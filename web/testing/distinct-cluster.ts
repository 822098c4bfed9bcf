/** A cluster whose values differ from each other, so that a view that shows the wrong one is noticed. */

import { responseOf } from '~domain/testing/assessed.ts';
import {
  DAY,
  GIB,
  MINUTE,
  NOW_MS,
  SECOND,
  answering,
  instance,
  member,
  ok,
} from '~domain/testing/snapshots.ts';
import { summariesOf } from '~domain/verdict/cluster-summary.ts';
import type { MemberDetail, ServerFacts } from '~wire/detail.ts';
import { Hardware } from '~wire/hardware.ts';
import type { Instance } from '~wire/instance.ts';
import type { StatusHistory } from '~wire/series.ts';
import type { ClusterSnapshot, Member, PartState } from '~wire/snapshot.ts';

const ROLES = [
  ['database-leader', 'event-hub'],
  ['database-voter', 'ovn-chassis'],
  ['database-voter'],
  ['database-standby', 'control-plane'],
];

/** `n` is from 1 to 4. The member's polls ran one to three seconds before `silentMs` ago. */
export function distinctMember(n: number, silentMs = 0): Member {
  const readAtMs = NOW_MS - silentMs;
  return member(`node-${n}`, {
    roles: ROLES[n - 1] ?? [],
    architecture: ['x86_64', 'aarch64', 'riscv64', 's390x'][n - 1] ?? '',
    failure_domain: `rack-${n}`,
    groups: [`group-${n}`],
    description: `Shelf ${n}`,
    config: { 'user.owner': `team-${n}` },
    statusSince: { atMs: NOW_MS - n * DAY, witnessed: true },
    probe: { ...answering({ forMs: (4 + n) * DAY }), latencyMs: n + 0.5, version: '5.21.3' },
    host: { pid: 4711, kernel: '6.8.0', bootAtMs: NOW_MS - (40 + n) * DAY },
    vitals: {
      stateAtMs: readAtMs - SECOND,
      load: [(8 * n * (10 + n)) / 100, n + 0.25, n + 0.75],
      uptimeS: ((40 + n) * DAY) / SECOND,
      resourcesAtMs: readAtMs - 2 * SECOND,
      cpuThreads: 8 * n,
      memory: { totalBytes: 200 * GIB, usedBytes: 2 * (30 + n) * GIB, freeBytes: (20 + n) * GIB },
      poolsAtMs: readAtMs - 3 * SECOND,
      fullestPool: { name: `pool-${n}`, usedBytes: 5 * (50 + n) * GIB, totalBytes: 500 * GIB },
      instances: { running: 1, stopped: 0, frozen: 0, error: 0, other: 0, containers: 1, virtualMachines: 0 },
    },
  });
}

export const serverOf = ({ server_name, probe, architecture, url }: Member): ServerFacts => ({
  server: 'lxd',
  server_name,
  server_version: probe.version ?? '',
  server_pid: 4711,
  server_event_mode: 'hub-server',
  server_lts: true,
  kernel: 'Linux',
  kernel_version: '6.8.0',
  kernel_architecture: architecture,
  kernel_features: { idmapped_mounts: 'true', shiftfs: 'false' },
  lxc_features: { cgroup2: 'true' },
  os_name: 'Ubuntu',
  os_version: '24.04',
  architectures: [architecture, 'i686'],
  addresses: [new URL(url).host],
  driver: 'lxc',
  driver_version: '6.0.3',
  instance_types: ['container'],
  firewall: 'nftables',
  project: 'default',
  storage: 'zfs',
  storage_version: '2.2.2',
  storage_supported_drivers: [{ Name: 'ceph', Version: '17.2.7', Remote: true }],
  certificate_fingerprint: 'ab12cd34',
  api_status: 'stable',
  api_version: '1.0',
  auth_methods: ['tls'],
  api_extensions: [],
});

const readAt = (observedAtMs: number | null): PartState => ({ ...ok(), observedAtMs });

function detailOf(host: Member): MemberDetail {
  const { stateAtMs, poolsAtMs, load, uptimeS, memory, cpuThreads, fullestPool: pool } = host.vitals;
  const sysinfo = {
    uptime: uptimeS,
    load_averages: load,
    total_ram: 199 * GIB,
    free_ram: memory?.freeBytes ?? null,
    shared_ram: 3 * GIB,
    buffered_ram: 5 * GIB,
    total_swap: 16 * GIB,
    free_swap: 9 * GIB,
    processes: 812,
    logical_cpus: cpuThreads,
  };
  return {
    server_name: host.server_name,
    server: { part: ok(), value: serverOf(host) },
    state: { part: readAt(stateAtMs), value: { sysinfo, storage_pools: {} } },
    pools: {
      part: readAt(poolsAtMs),
      value: pool && [
        {
          name: pool.name,
          pool: { name: pool.name, driver: 'zfs', description: 'Mirrored', status: 'Created' },
          remote: false,
          space: { used: pool.usedBytes, total: pool.totalBytes },
          inodes: { used: 63, total: 900 },
        },
      ],
    },
  };
}

const device = (kind: string, slot: number): object => ({
  vendor: `${kind}-vendor`,
  product: `${kind}-product`,
  driver: `${kind}-driver`,
  pci_address: `0000:0${slot}:00.0`,
  numa_node: slot,
});

const hardwareOf = ({ architecture, vitals }: Member): Hardware =>
  Hardware.parse({
    cpu: {
      architecture,
      total: vitals.cpuThreads,
      sockets: [
        {
          socket: 0,
          name: 'Xeon 6338',
          frequency_minimum: 800,
          frequency_turbo: 3200,
          cache: [{ level: 2, type: 'Unified', size: 2 ** 20 }],
          cores: [{ frequency: 2100, threads: [6, 7].map((id) => ({ id, numa_node: 0, online: true })) }],
        },
      ],
    },
    memory: {
      total: 200 * GIB,
      hugepages_total: 12 * GIB,
      hugepages_used: 4 * GIB,
      hugepages_size: 2 ** 21,
      nodes: [0, 1].map((n) => ({
        numa_node: n,
        used: (70 + n) * GIB,
        total: (96 + 8 * n) * GIB,
        hugepages_used: (1 + 2 * n) * GIB,
        hugepages_total: (2 + 8 * n) * GIB,
      })),
    },
    system: {
      type: 'physical',
      vendor: 'Dell',
      product: 'R650',
      family: 'PowerEdge',
      version: 'A07',
      sku: 'sku-912',
      serial: 'serial-77',
      uuid: '4c4c4544',
      firmware: { vendor: 'AMI', version: '1.13', date: '03/04/2025' },
      chassis: { vendor: 'Rittal', type: 'Rack', serial: 'C-5' },
      motherboard: { vendor: 'Tyan', product: 'S7120', serial: 'M-6' },
    },
    storage: {
      disks: [
        {
          id: 'nvme0n1',
          model: 'PM9A3',
          type: 'nvme',
          size: 894 * GIB,
          serial: 'D-8',
          firmware_version: 'GDC5',
          block_size: 512,
          numa_node: 0,
          partitions: [{ id: 'nvme0n1p1', size: 890 * GIB }],
        },
      ],
    },
    network: {
      cards: [
        {
          ...device('nic', 1),
          ports: [
            {
              id: 'eno1',
              address: '00:16:3e:00:00:01',
              protocol: 'ethernet',
              port_type: 'fibre',
              link_detected: true,
              link_speed: 25_000,
              link_duplex: 'full',
            },
          ],
        },
      ],
    },
    gpu: { cards: [device('gpu', 2)] },
    usb: { devices: [{ ...device('usb', 3), bus_address: 5, device_address: 9, speed: 480 }] },
    pci: { devices: [{ ...device('pci', 4), iommu_group: 17 }] },
  });

/** Each member had an earlier outage of its own length. */
const historyOf = ({ members }: ClusterSnapshot): StatusHistory => ({
  nowMs: NOW_MS,
  fromMs: NOW_MS - DAY,
  toMs: NOW_MS,
  firstMs: NOW_MS - DAY,
  members: Object.fromEntries(
    members.map(({ server_name }, index) => [
      server_name,
      [
        { fromMs: NOW_MS - DAY, status: 'Offline', ours: 'silent' },
        { fromMs: NOW_MS - DAY + (25 + index) * MINUTE, status: 'Online', ours: 'answering' },
      ],
    ]),
  ),
  blind: [],
  leaders: [],
  levels: [],
});

function instanceOf({ server_name, vitals }: Member): Instance {
  const last = vitals.instances?.lastKnown;
  return instance(
    server_name.replace('node', 'web'),
    server_name,
    last && { status: 'Unknown', lastKnown: { status: 'Running', atMs: last.atMs } },
  );
}

/** Returns the proxy's response for each API path. */
export function responsesOf(snapshot: ClusterSnapshot): Record<string, unknown> {
  const base = '/api/clusters/prod';
  const part = snapshot.rings.instances;
  const listed = { view: () => ({ snapshot, changes: [] }), labels: () => undefined };
  const responses: Record<string, unknown> = {
    [`${base}/instance-spans`]: { fromMs: NOW_MS - 1, toMs: NOW_MS, instances: [], omitted: 0 },
    '/api/clusters': { nowMs: NOW_MS, clusters: summariesOf([listed], NOW_MS) },
    [`${base}/maintenance`]: { refusal: null, runs: [], next: null },
    [base]: responseOf(snapshot),
    [`${base}/trails`]: historyOf(snapshot),
    [`${base}/instances`]: { part, value: snapshot.members.map(instanceOf) },
  };
  for (const host of snapshot.members) {
    const path = `${base}/members/${host.server_name}`;
    responses[path] = detailOf(host);
    responses[`${path}/hardware`] = { part: readAt(host.vitals.resourcesAtMs), value: hardwareOf(host) };
    responses[`${path}/instances`] = { part, value: [instanceOf(host)] };
    responses[`${path}/storage`] = { nowMs: snapshot.observedAtMs, fromMs: 0, stepMs: SECOND, pools: [] };
  }
  return responses;
}
