import { expect, test } from 'vitest';
import { type Result, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { LxdClient } from '../client.ts';
import { errorEnvelope } from '../envelope.ts';
import { type InstanceCounters, fetchInstanceCounters } from './metrics.ts';

/** Delivers the body in chunks that end in the middle of lines. */
function fetchResponse(body: string, status = 200): ReturnType<typeof fetchInstanceCounters> {
  const get: LxdClient['get'] = async (_origin, _path, { shortener }) => {
    const [shorten, bytes] = [shortener?.(), Buffer.from(body)];
    for (let from = 0; from < bytes.length; from += 7) shorten?.(bytes.subarray(from, from + 7));
    return ok({ status, contentType: 'text/plain', etag: null, date: null, body: Buffer.alloc(0), ms: 1 });
  };
  return fetchInstanceCounters({ get }, 'https://node-1.test', { deadlineMs: 1000 });
}

async function fetchBody(body: string, status = 200): Promise<Result<InstanceCounters[], Failure>> {
  const response = await fetchResponse(body, status);
  return response.ok ? ok(response.value.instances) : response;
}

test.each([
  ['incus_uptime_seconds 41.45', true],
  ['lxd_warnings_total 7', true],
  ['# TYPE incus_uptime_seconds gauge', false],
  ['incus_memory_MemTotal_bytes{name="web",project="default",type="container"} 5', false],
])('tells whether "%s" is a sample about the daemon', async (line, hasDaemonSeries) => {
  expect(await fetchResponse(`${line}\n# EOF\n`)).toMatchObject({ value: { hasDaemonSeries } });
});

test.each(['lxd', 'incus'])('sums the busy CPU time and reads the memory of %s instances', async (prefix) => {
  const labels = 'name="db-1",project="shop",type="virtual-machine"';
  const lines = [
    `cpu_seconds_total{cpu="0",mode="user",${labels}} 1.5`,
    `cpu_seconds_total{cpu="1",mode="system",${labels}} 2`,
    ...['idle', 'iowait', 'steal'].map((mode) => `cpu_seconds_total{cpu="0",mode="${mode}",${labels}} 900`),
    `memory_MemTotal_bytes{${labels}} 1.073741824e+09`,
    `memory_MemAvailable_bytes{${labels}} 1000`,
    `memory_OOM_kills_total{${labels}} 0`,
    `memory_Shmem_bytes{${labels}} 500`,
    'go_goroutines 70',
  ];
  const body = `# TYPE ${prefix}_cpu_seconds_total counter\n${lines.map((line) => `${prefix}_${line}\n`).join('')}# EOF\n`;
  expect(await fetchBody(body)).toEqual(
    ok([
      {
        project: 'shop',
        name: 'db-1',
        cpuSeconds: 3.5,
        memoryTotalBytes: 2 ** 30,
        memoryAvailableBytes: 1000,
        oomKills: null,
        isVm: true,
      },
    ]),
  );
});

test('decodes labels and ignores impossible values', async () => {
  const labels = String.raw`{name="a",project="bü\"} 1,ro"}`;
  const body = [
    `lxd_memory_MemTotal_bytes${labels} 5`,
    `lxd_memory_MemAvailable_bytes${labels} -1`,
    `lxd_cpu_seconds_total${labels} NaN`,
  ].join('\n');
  expect(await fetchBody(body)).toMatchObject({
    value: [{ project: 'bü"} 1,ro', memoryTotalBytes: 5, memoryAvailableBytes: null, cpuSeconds: null }],
  });
});

test.each([
  ['a denied request', JSON.stringify(errorEnvelope(403, 'not authorized')), 403, 'forbidden'],
  ['an error page', 'Bad gateway', 502, 'garbage'],
  ['another format', '<html></html>', 200, 'garbage'],
  ['an oversized line', `# ${'x'.repeat(20_000)}`, 200, 'garbage'],
])('fails for %s', async (_title, body, status, kind) => {
  expect(await fetchBody(body, status)).toMatchObject({ ok: false, error: { kind } });
});

test.each([
  ['virtual-machine', { cpuSeconds: null, oomKills: null, isHostSide: true }],
  ['container', { cpuSeconds: 5, oomKills: 0 }],
])("takes zero idle time as QEMU's counters only for a VM: %s", async (type, expected) => {
  const labels = `name="a",type="${type}"`;
  const lines = [
    `lxd_cpu_seconds_total{mode="idle",${labels}} 0`,
    `lxd_cpu_seconds_total{mode="user",${labels}} 5`,
    `lxd_memory_OOM_kills_total{${labels}} 0`,
  ];
  expect(await fetchBody(lines.join('\n'))).toMatchObject({ value: [expected] });
});

test.each<[string, Record<string, number>, number | null]>([
  ['a full tmpfs', { MemAvailable: 95, Shmem: 92, Active_anon: 1, Inactive_anon: 92, Unevictable: 0 }, 3],
  ['reclaimable slab', { MemAvailable: 3, Shmem: 0, Active_anon: 1, Inactive_anon: 1, Unevictable: 1 }, 93],
  ['known kernel memory', { MemAvailable: 80, Shmem: 20, Inactive_anon: 30, SReclaimable: 40 }, 60],
  ['no anonymous series', { MemAvailable: 95, Shmem: 92 }, 3],
  ['an unreadable cgroup', { MemAvailable: 97, Shmem: 0, Active_anon: 0 }, null],
  ['more than its limit', { MemAvailable: 95, Shmem: 97, Inactive_anon: 97 }, 0],
])('corrects the available memory of a container with %s', async (_title, series, memoryAvailableBytes) => {
  const lines = Object.entries({ MemTotal: 96, ...series }).map(
    ([name, value]) => `lxd_memory_${name}_bytes{name="a",type="container"} ${value}`,
  );
  expect(await fetchBody(lines.join('\n'))).toMatchObject({ value: [{ memoryAvailableBytes }] });
});

test('reads the writable file systems', async () => {
  const lines = [
    'lxd_filesystem_size_bytes{fstype="zfs",mountpoint="/",name="a"} 9',
    'lxd_filesystem_avail_bytes{fstype="zfs",mountpoint="/",name="a"} 4',
    'lxd_filesystem_avail_bytes{device="/dev/sdb",fstype="ext4",mountpoint="/mnt",name="a"} 0',
    'lxd_filesystem_avail_bytes{fstype="0x73717368",mountpoint="/squashfs",name="a"} 0',
    'lxd_filesystem_avail_bytes{fstype="0x-1f0a1e1e",mountpoint="/erofs",name="a"} 0',
    'lxd_filesystem_avail_bytes{fstype="CDFS",mountpoint="D:",name="a"} 0',
    'lxd_filesystem_avail_bytes{fstype="tmpfs",mountpoint="/run/lxd_agent",name="a"} 0',
  ];
  const mounts = [{ path: '/mnt', device: '/dev/sdb', type: 'ext4', avail: 0 }];
  expect(await fetchBody(lines.join('\n'))).toMatchObject({
    value: [{ rootDisk: { type: 'zfs', size: 9, avail: 4 }, mounts }],
  });
});

test('reads the declared series by device, without loopback, nested links and virtual disks', async () => {
  const line = (metric: string, device: string): string =>
    `lxd_${metric}{${device && `device="${device}",`}name="db",project="default",type="container"} 1.5e+06\n`;
  const body = [
    ...['eth0', 'lo', 'veth1a2b3c4'].map((device) => line('network_transmit_bytes_total', device)),
    ...['sda', 'loop0', 'zram0'].map((device) => line('disk_written_bytes_total', device)),
    line('network_transmit_packets_total', 'eth0'),
    line('procs_total', ''),
  ];
  const response = await fetchBody(body.join(''));
  expect(response.ok && response.value[0]?.series).toEqual({
    sentBytesPerSecond: new Map([['eth0', 1_500_000]]),
    writtenBytesPerSecond: new Map([['sda', 1_500_000]]),
    processes: new Map([['', 1_500_000]]),
  });
});

test.each([
  ['virtual-machine', 0],
  ['container', null],
])('reads the available memory of a %s that has wrapped around as %s', async (type, memoryAvailableBytes) => {
  const labels = `{name="a",type="${type}"}`;
  const body = `lxd_memory_MemTotal_bytes${labels} 5\nlxd_memory_MemAvailable_bytes${labels} 1.8446744073692774e+19`;
  expect(await fetchBody(body)).toMatchObject({ value: [{ memoryAvailableBytes }] });
});
