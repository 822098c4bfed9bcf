import { sleep } from '#core/util/clock.ts';
import { failure, notAuthorized } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { forwardToTarget } from '../forwarding.ts';
import { hostOf } from '../hardware/host.ts';
import { isUp } from '../instances/instance.ts';
import type { Instance } from '../instances/instance.ts';
import { limitsOf } from '../instances/limits.ts';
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
};

const ROOT_DISK_BYTES = 10 * 2 ** 30;
const SHARED_MEMORY_SHARE = 0.25;

const sampleCache = new WeakMap<Member, { untilMs: number; pid: number; samples: Sample[] }>();

function samplesOf(member: Member, { instances, clock, seed, world }: Cluster): Sample[] {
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
        used: memoryBytes(instance, seed),
        total: memory ?? host.ramBytes,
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
    const type = name.endsWith('_total') && name !== 'cpu_effective_total' ? 'counter' : 'gauge';
    const lines = series.map(([labels, value]) => `${metric}{${labels}} ${goFloat(value)}\n`);
    return `# HELP ${metric} ${help}\n# TYPE ${metric} ${type}\n${lines.join('')}`;
  };
  const each = (value: (sample: Sample) => number): [string, number][] =>
    samples.map((sample) => [sample.labels, value(sample)]);
  const free = ({ total, used }: Sample): number => Math.max(0, total - used);
  // Like the servers, count a container's shared memory as available.
  const shared = ({ instance, used, total }: Sample): number =>
    instance.type === 'container' ? Math.floor(Math.min(used, total) * SHARED_MEMORY_SHARE) : 0;
  const rootDisk = (value: (instance: Instance) => number): [string, number][] =>
    samples.map(({ labels, instance }) => [`fstype="ext4",mountpoint="/",${labels}`, value(instance)]);
  const isOld = version === 'lxd-5.0';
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
    family(
      'filesystem_avail_bytes',
      'The number of available space in bytes.',
      rootDisk(({ diskUsage }) => Math.max(0, ROOT_DISK_BYTES - (diskUsage ?? ROOT_DISK_BYTES / 5))),
    ),
    family(
      'filesystem_size_bytes',
      'The size of the filesystem in bytes.',
      rootDisk(() => ROOT_DISK_BYTES),
    ),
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
