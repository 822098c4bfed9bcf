/** Reads the instance counters from `GET /1.0/metrics` (API extension `metrics`), in OpenMetrics text format. */

import { z } from 'zod';
import { type Disk, type Mount, classOf } from '#core/domain/resources/file-systems.ts';
import { isNestedLink, isVirtualDisk } from '#core/domain/resources/own-devices.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import {
  FIGURE_SERIES,
  FIGURE_SERIES_NAMES,
  type FigureSeriesName,
  type MetricSource,
  type UsageSeries,
} from '#core/wire/usage-series.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { parseEnvelope } from '../envelope.ts';

const PATH = '/1.0/metrics';
/** A container has about 60 lines, plus two per CPU thread with cgroup v1. */
const MAX_BODY_BYTES = 64 * 1024 * 1024;
const MAX_LINE_LENGTH = 16_384;
const MAX_INSTANCES = 10_000;
const MAX_MOUNTS = 64;
const MAX_DEVICES = 256;

/** A value is null if the server does not report it. */
export type InstanceCounters = {
  project: string;
  name: string;
  cpuSeconds: number | null;
  memoryTotalBytes: number | null;
  /** Includes what the kernel can reclaim without swapping, and so excludes tmpfs and shared memory. */
  memoryAvailableBytes: number | null;
  oomKills: number | null;
  /** The values of each declared series by device, or under an empty name if it has no devices. */
  series?: Partial<Record<FigureSeriesName, Map<string, number>>>;
  /** When the instance last started, according to the instance list at the time of this reading. */
  startedAtMs?: number;
  rootDisk?: Disk;
  /** The least that `rootDisk` has held in the readings since that start. */
  leastFileBytes?: number;
  /** The other writable file systems. */
  mounts?: Mount[];
  isVm?: true;
  /** Set if QEMU reported instead of the VM's agent. Used memory then includes the guest's cache. */
  isHostSide?: true;
};

export type MetricsResponse = {
  instances: InstanceCounters[];
  /** Whether the server sent series about itself. What that proves depends on the product. */
  hasDaemonSeries: boolean;
};

/** The series of a container's cgroup that correct its available memory, in bytes. */
type MemoryParts = Partial<Record<(typeof MEMORY_PARTS)[number], number>>;
const MEMORY_PARTS = ['Active_anon', 'Inactive_anon', 'Unevictable', 'Shmem', 'SReclaimable'] as const;

type Field =
  | keyof MemoryParts
  | 'cpuSeconds'
  | 'memoryTotalBytes'
  | 'memoryAvailableBytes'
  | 'oomKills'
  | 'size'
  | 'avail'
  | 'free';

type DeclaredSeries = { name: FigureSeriesName; per: MetricSource['per'] };

const FIELDS = new Map<string, Field>([
  ['cpu_seconds_total', 'cpuSeconds'],
  ['memory_MemTotal_bytes', 'memoryTotalBytes'],
  ['memory_MemAvailable_bytes', 'memoryAvailableBytes'],
  ['memory_OOM_kills_total', 'oomKills'],
  ...MEMORY_PARTS.map((part) => [`memory_${part}_bytes`, part] as const),
  ['filesystem_size_bytes', 'size'],
  ['filesystem_avail_bytes', 'avail'],
  ['filesystem_free_bytes', 'free'],
]);
const DECLARED = new Map(
  FIGURE_SERIES_NAMES.flatMap((name): [string, DeclaredSeries][] => {
    const { source }: UsageSeries = FIGURE_SERIES[name];
    return typeof source === 'string' ? [] : [[source.metric, { name, per: source.per }]];
  }),
);
const SAMPLE = new RegExp(
  `^(?:lxd|incus)_(${[...FIELDS.keys(), ...DECLARED.keys()].join('|')})\\{(.*)\\} (\\S+)`,
);
const DAEMON_SAMPLE = /^(?:lxd|incus)_(?:uptime_seconds|warnings_total) /;
const LABEL = /(\w+)="((?:[^"\\]|\\.)*)",?/gy;
const METRICS_LINE = /^(?:#|(?:lxd|incus)_|\s*$)/;
const NOT_BUSY_MODES: ReadonlySet<string> = new Set(['idle', 'iowait', 'steal']);
/** The server mounts a small file system here, and fills it with the agent of a VM. */
const AGENT_PATH = /^\/run\/(?:lxd|incus)_(?:agent|config)(?:\/|$)/;

function labelsOf(text: string): Map<string, string> {
  const labels = new Map<string, string>();
  // `matchAll` would copy the expression for every line.
  for (let match = LABEL.exec(text); match !== null; match = LABEL.exec(text))
    labels.set(match[1] ?? '', match[2] ?? '');
  return labels;
}

/** Unescapes a label. The copy also keeps the label from retaining the chunk that it was sliced from. */
const labelText = (value: string): string =>
  Buffer.from(value, 'latin1')
    .toString('utf8')
    .replaceAll(/\\(.)/g, (_, character: string) => (character === 'n' ? '\n' : character));

const isMemoryPart = (field: Field): field is keyof MemoryParts =>
  MEMORY_PARTS.some((part) => part === field);

/**
 * For a container, the server counts tmpfs and shared memory as available, because they are in the page cache.
 * It counts reclaimable slab as used, except from LXD 6.9 with cgroup v2, which has a series for it.
 */
function availableInContainer(counters: InstanceCounters, parts: MemoryParts): number | null {
  const { memoryTotalBytes: total, memoryAvailableBytes: reported } = counters;
  const {
    Active_anon: active = 0,
    Inactive_anon: inactive = 0,
    Unevictable: locked = 0,
    Shmem: shared = 0,
  } = parts;
  // These lists include tmpfs and shared memory, and no kernel memory.
  const listed = active + inactive + locked;
  if (total === null || (listed === 0 && (reported === null || reported > total))) return null;
  const includesKernel = reported !== null && (listed === 0 || parts.SReclaimable !== undefined);
  return Math.max(0, Math.min(total - listed, includesKernel ? reported - shared : Infinity));
}

/** Finds or adds the file system that a sample describes. Returns undefined for one that cannot fill up. */
function diskOf(counters: InstanceCounters, labels: ReadonlyMap<string, string>): Disk | undefined {
  const label = (name: string): string => labelText(labels.get(name) ?? '');
  const [path, type, device] = [label('mountpoint'), label('fstype'), label('device')];
  if (path === '' || classOf({ type }) === 'read-only' || AGENT_PATH.test(path)) return undefined;
  if (path === '/') return (counters.rootDisk ??= { type, device });
  const mounts = (counters.mounts ??= []);
  if (mounts.length < MAX_MOUNTS && !mounts.some((each) => each.path === path))
    mounts.push({ path, type, device });
  return mounts.find((each) => each.path === path);
}

function addDeclared(
  counters: InstanceCounters,
  { name, per }: DeclaredSeries,
  label: string,
  value: number,
): void {
  const isForeign =
    per === 'nic' ? label === 'lo' || isNestedLink(label) : per === 'disk' && isVirtualDisk(label);
  if (isForeign) return;
  const byDevice = ((counters.series ??= {})[name] ??= new Map());
  if (byDevice.size < MAX_DEVICES) byDevice.set(per === undefined ? '' : labelText(label), value);
}

type MetricsParser = {
  add(piece: Buffer): void;
  /** Returns the counters, or the reason why the body is invalid. */
  end(): Result<MetricsResponse, string>;
  /** The start of the body, which contains the whole of an error response. */
  head(): string;
};

/** Parses the body as it arrives, because it is a hundred times larger than the values that are needed. */
function createMetricsParser(): MetricsParser {
  const instances = new Map<string, InstanceCounters>();
  const vmIdleSeconds = new Map<InstanceCounters, number>();
  const containerMemory = new Map<InstanceCounters, MemoryParts>();
  let head = '';
  let partialLine = '';
  let isFirstLine = true;
  let hasDaemonSeries = false;
  let problem: string | null = null;

  const addLine = (line: string): void => {
    if (isFirstLine && !METRICS_LINE.test(line)) problem ??= 'the body is not in the metrics format';
    isFirstLine = false;
    const sample = SAMPLE.exec(line);
    if (sample === null) {
      hasDaemonSeries ||= DAEMON_SAMPLE.test(line);
      return;
    }
    const [, metric = '', labelList = '', text = ''] = sample;
    const field = FIELDS.get(metric) ?? DECLARED.get(metric);
    // QEMU can hold more than a VM's limit. The server's unsigned difference then wraps around.
    const hasWrapped =
      field === 'memoryAvailableBytes' && Number(text) > 2 ** 63 && line.includes('"virtual-machine"');
    const value = hasWrapped ? 0 : Number(text);
    if (field === undefined || !(value >= 0 && value <= Number.MAX_SAFE_INTEGER)) return;
    const labels = labelsOf(labelList);
    const [project = 'default', name] = [labels.get('project'), labels.get('name')];
    if (name === undefined) return;
    const key = `${project}"${name}`;
    const counters = instances.get(key) ?? {
      project: labelText(project),
      name: labelText(name),
      cpuSeconds: null,
      memoryTotalBytes: null,
      memoryAvailableBytes: null,
      oomKills: null,
    };
    const mode = labels.get('mode') ?? '';
    const isVm = labels.get('type') === 'virtual-machine';
    if (isVm) counters.isVm = true;
    if (typeof field === 'object') addDeclared(counters, field, labels.get('device') ?? '', value);
    else if (isMemoryPart(field)) {
      // A VM's agent reports the guest kernel's own figure, which needs no correction.
      const parts = containerMemory.get(counters) ?? {};
      parts[field] = value;
      if (!isVm) containerMemory.set(counters, parts);
    } else if (field === 'oomKills') {
      // A VM's counter is always 0, with or without an agent.
      if (!isVm) counters.oomKills = value;
    } else if (field === 'size' || field === 'avail' || field === 'free') {
      const disk = diskOf(counters, labels);
      if (disk !== undefined) disk[field] = value;
    } else if (field !== 'cpuSeconds') counters[field] = value;
    else if (!NOT_BUSY_MODES.has(mode)) counters.cpuSeconds = (counters.cpuSeconds ?? 0) + value;
    else if (mode === 'idle' && isVm) vmIdleSeconds.set(counters, (vmIdleSeconds.get(counters) ?? 0) + value);
    instances.set(key, counters);
    if (instances.size > MAX_INSTANCES) problem ??= `more than ${MAX_INSTANCES} instances`;
  };

  return {
    add(piece) {
      if (head.length < MAX_LINE_LENGTH) head += piece.toString('utf8', 0, MAX_LINE_LENGTH);
      if (problem !== null) return;
      const lines = (partialLine + piece.toString('latin1')).split('\n');
      partialLine = lines.pop() ?? '';
      if (partialLine.length > MAX_LINE_LENGTH) problem = 'a line is too long';
      for (const line of lines) addLine(line);
    },
    end() {
      if (problem === null) addLine(partialLine);
      // QEMU reports no idle time. Its counters exclude the guest's CPU time.
      for (const [counters, seconds] of vmIdleSeconds)
        if (seconds === 0) Object.assign(counters, { isHostSide: true, cpuSeconds: null });
      for (const [counters, parts] of containerMemory)
        counters.memoryAvailableBytes = availableInContainer(counters, parts);
      return problem === null ? ok({ instances: [...instances.values()], hasDaemonSeries }) : err(problem);
    },
    head: () => head,
  };
}

const NOTHING = Buffer.alloc(0);

/** Returns the counters of the running instances that the certificate may see on the server at `origin`. */
export async function fetchInstanceCounters(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
): Promise<Result<MetricsResponse, Failure>> {
  let parser = createMetricsParser();
  const shortener = () => {
    // The client sends the request again after a connection reset.
    parser = createMetricsParser();
    return (piece: Buffer): Buffer => {
      parser.add(piece);
      return NOTHING;
    };
  };
  const response = await client.get(origin, PATH, { ...options, maxBytes: MAX_BODY_BYTES, shortener });
  if (!response.ok) return response;
  const { status } = response.value;
  const counters = status === 200 ? parser.end() : err(`HTTP ${status}`);
  if (counters.ok) return counters;
  const envelope = parseEnvelope(parser.head(), status, z.unknown(), `GET ${PATH}`);
  if (!envelope.ok && envelope.error.kind !== 'garbage') return envelope;
  return err({ kind: 'garbage', message: `GET ${PATH}: ${counters.error}` });
}
