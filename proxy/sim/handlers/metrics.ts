import { sleep } from '#core/util/clock.ts';
import { failure, notAuthorized } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { forwardToTarget } from '../forwarding.ts';
import { hostOf } from '../hardware/host.ts';
import { isUp } from '../instances/instance.ts';
import type { Instance } from '../instances/instance.ts';
import { limitsOf } from '../instances/limits.ts';
import { isMeasured, rootDiskBytes } from '../instances/root-disk.ts';
import { seriesByDevice } from '../instances/series-devices.ts';
import { SERIES, seriesNames } from '../instances/series.ts';
import type { SeriesName } from '../instances/series.ts';
import { cpuSeconds, memoryBytes } from '../instances/usage.ts';
import type { Member } from '../member.ts';
import { mayView } from '../permissions.ts';
import type { Cluster, SimRequest } from '../request.ts';
import { whenPoolsRespond } from '../storage/hung.ts';

type Sample = {
  instance: Instance;
  labels: string;
  cpu: number;
  cpus: number;
  used: number;
  total: number;
  /** The labels and the figures of the root file system. */
  root: { labels: string; size: number; free: number };
  series: ReadonlyMap<SeriesName, [device: string, value: number][]>;
};

/** The size of a volume whose device has none. */
const DEFAULT_VOLUME_BYTES = 10 * 2 ** 30;
const GAUGES_NAMED_TOTAL = new Set(['cpu_effective_total', 'procs_total']);
const SHARED_MEMORY_SHARE = 0.25;

const sampleCache = new WeakMap<Member, { untilMs: number; pid: number; samples: Sample[] }>();

/** A container without a file system of its own reports the whole pool. */
function rootOf(instance: Instance, member: Member, { pools, seed, clock }: Cluster): Sample['root'] {
  const pool = pools.find(instance.pool);
  const isVm = instance.type === 'virtual-machine';
  const volume = pool?.isShared ? `/dev/rbd${instance.id}` : '';
  const labels = `device="${isVm ? '/dev/sda1' : volume}",fstype="ext4",mountpoint="/",`;
  if (pool && !isVm && !isMeasured(instance, pool.driver)) {
    const { total, used } = pools.usage(pool, member).space;
    return { labels, size: total, free: total - used };
  }
  const size = limitsOf(instance, seed).disk ?? DEFAULT_VOLUME_BYTES;
  return { labels, size, free: Math.max(0, size - rootDiskBytes(instance, seed, clock.nowMs())) };
}

function samplesOf(member: Member, cluster: Cluster): Sample[] {
  const { instances, clock, seed, world } = cluster;
  const nowMs = clock.nowMs();
  const cached = sampleCache.get(member);
  if (cached && cached.pid === member.pid && nowMs < cached.untilMs) return cached.samples;
  const host = hostOf(member.id, seed);
  const samples = instances
    .list()
    .filter((instance) => instance.memberId === member.id && isUp(instance))
    .map((instance) => {
      const { name, project, type } = instance;
      const { cpus, memory } = limitsOf(instance, seed);
      return {
        instance,
        labels: `name=${JSON.stringify(name)},project=${JSON.stringify(project)},type="${type}"`,
        cpu: cpuSeconds(instance, seed, nowMs),
        cpus: cpus ?? host.cpus,
        used: memoryBytes(instance, seed, nowMs),
        total: memory ?? host.ramBytes,
        root: rootOf(instance, member, cluster),
        series: new Map(seriesNames.map((each) => [each, seriesByDevice(instance, each, cluster, nowMs)])),
      };
    });
  sampleCache.set(member, { untilMs: nowMs + world.timings.metricsCacheMs, pid: member.pid, samples });
  return samples;
}

/** Formats like Go, which writes an exponent for a million and more. */
const goFloat = (value: number): string =>
  value < 1e6 ? String(value) : value.toExponential().replace(/e\+(\d)$/, 'e+0$1');

/** A VM's agent also reports idle time, which is not usage. It is never 0, because a guest idles while it boots. */
function cpuSeries({ instance, labels, cpu, cpus }: Sample, nowMs: number): [string, number][] {
  const uptime = (nowMs - (instance.lastUsedAtMs ?? nowMs)) / 1000;
  const modes = {
    system: cpu * 0.25,
    user: cpu * 0.75,
    ...(instance.type === 'virtual-machine' ? { idle: Math.max(1, uptime * cpus - cpu) } : {}),
  };
  return Object.entries(modes).map(([mode, seconds]) => [
    `cpu="0",mode="${mode}",${labels}`,
    Math.round(seconds * 1e6) / 1e6,
  ]);
}

function render(samples: readonly Sample[], { world, clock }: Cluster): string {
  const { product, name: version } = world.version;
  const family = (name: string, help: string, series: [string, number][]): string => {
    if (series.length === 0) return '';
    const metric = `${product}_${name}`;
    const type = name.endsWith('_total') && !GAUGES_NAMED_TOTAL.has(name) ? 'counter' : 'gauge';
    const lines = series.map(([labels, value]) => `${metric}{${labels}} ${goFloat(value)}\n`);
    return `# HELP ${metric} ${help}\n# TYPE ${metric} ${type}\n${lines.join('')}`;
  };
  const each = (value: (sample: Sample) => number): [string, number][] =>
    samples.map((sample) => [sample.labels, value(sample)]);
  const free = ({ total, used }: Sample): number => Math.max(0, total - used);
  // Like the servers, count a container's shared memory as available.
  const shared = ({ instance, used, total }: Sample): number =>
    instance.type === 'container' ? Math.floor(Math.min(used, total) * SHARED_MEMORY_SHARE) : 0;
  const isOld = version === 'lxd-5.0';
  const rootDisk = (figure: 'size' | 'free'): [string, number][] =>
    samples.map(({ labels, root }) => [
      root.labels + (isOld ? labels.replace(/,type="[^"]*"$/, '') : labels),
      root[figure],
    ]);
  const declared = (name: SeriesName): [string, number][] =>
    samples.flatMap(({ labels, series }) =>
      (series.get(name) ?? []).map(([device, value]): [string, number] => [
        device === '' ? labels : `device="${device}",${labels}`,
        value,
      ]),
    );
  return [
    family(
      'cpu_seconds_total',
      'The total number of CPU time used in seconds.',
      samples.flatMap((sample) => cpuSeries(sample, clock.nowMs())),
    ),
    family(
      'cpu_effective_total',
      'The total number of effective CPUs.',
      isOld ? [] : each(({ cpus }) => cpus),
    ),
    family('filesystem_avail_bytes', 'The number of available space in bytes.', rootDisk('free')),
    family('filesystem_free_bytes', 'The number of free space in bytes.', rootDisk('free')),
    family('filesystem_size_bytes', 'The size of the filesystem in bytes.', rootDisk('size')),
    family(
      'memory_Active_anon_bytes',
      'The amount of anonymous memory on active LRU list.',
      each((sample) => sample.used - shared(sample)),
    ),
    family(
      'memory_Inactive_anon_bytes',
      'The amount of anonymous memory on inactive LRU list.',
      each(shared),
    ),
    family(
      'memory_MemAvailable_bytes',
      'The amount of available memory.',
      each((sample) => free(sample) + shared(sample)),
    ),
    family('memory_MemFree_bytes', 'The amount of free memory.', each(free)),
    family(
      'memory_MemTotal_bytes',
      'The amount of used memory.',
      each(({ total }) => total),
    ),
    family('memory_Shmem_bytes', 'The amount of cached filesystem data that is swap-backed.', each(shared)),
    family(
      'memory_Unevictable_bytes',
      'The amount of unevictable memory.',
      each(() => 0),
    ),
    family(
      'memory_OOM_kills_total',
      'The number of out of memory kills.',
      isOld ? [] : each(({ instance }) => (instance.type === 'container' ? instance.oomKills : 0)),
    ),
    ...seriesNames.map((name) => family(SERIES[name].family, SERIES[name].help, declared(name))),
    world.version.alwaysSendsDaemonSeries ? 'lxd_warnings_total 0\n' : '',
    '# EOF\n',
  ].join('');
}

/** `GET /1.0/metrics` lists the running instances of one member, in the projects that the client can view. */
export async function getMetrics(request: SimRequest): Promise<SimResponse> {
  const { cluster, client, query } = request;
  const { version } = cluster.world;
  const { metrics } = client;
  if (client.trust === 'untrusted' && !metrics) return notAuthorized(version);
  if (client.trust === 'powerless') return failure(403, 'Forbidden');
  if (client.trust === 'restricted' && version.metricsNeedDefaultProject && !mayView(client, 'default')) {
    const isIncus = version.product === 'incus';
    return failure(403, isIncus ? 'User does not have permissions for project "default"' : 'not authorized');
  }
  const wanted = query.get('project');
  const isVisible = (project: string): boolean =>
    metrics ? (metrics.projects?.includes(project) ?? true) : mayView(client, project);
  const { world, instances, clock } = cluster;
  const target = world.find(query.get('target') ?? '') ?? request.member;
  if (instances.list().some(({ isHung, memberId }) => isHung === true && memberId === target.id)) {
    // An earlier request waits for the VM and holds the lock.
    await sleep(clock, world.timings.metricsCacheMs);
    return failure(423, 'Metrics are currently being built by another request');
  }
  const respond = (member: Member): SimResponse => {
    const samples = samplesOf(member, cluster).filter(
      ({ instance: { project } }) => isVisible(project) && (!wanted || project === wanted),
    );
    return { httpStatus: 200, body: render(samples, cluster) };
  };
  const measured = version.metricsMeasurePools ? cluster.pools.list() : [];
  return forwardToTarget(request, (member) =>
    whenPoolsRespond(measured, member, cluster, () => respond(member)),
  );
}
