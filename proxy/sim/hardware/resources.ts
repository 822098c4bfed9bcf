import type { Member } from '../member.ts';
import { serial, seededUuid } from '../random.ts';
import type { SimulatedVersion } from '../versions.ts';
import { devicesOf } from './devices.ts';
import { hostOf } from './host.ts';
import type { Host } from './host.ts';
import { hostMetrics, wholePages } from './metrics.ts';
import type { HostMetrics } from './metrics.ts';

const kibibyte = 2 ** 10;
const mebibyte = 2 ** 20;

/**
 * The body of `GET /1.0/resources` at `nowMs`, modeled on real responses. Units are bytes, MHz and Mbit/s.
 */
export function resourcesOf(
  member: Member,
  nowMs: number,
  seed: number,
  version: SimulatedVersion,
  guestBytes = 0,
) {
  const host = hostOf(member.id, seed);
  const metrics = hostMetrics(member, host, nowMs, guestBytes);
  const [Average1Min, Average5Min, Average10Min] = metrics.load;
  return {
    cpu: cpuOf(host, version),
    memory: memoryOf(host, metrics),
    ...devicesOf(host),
    system: systemOf(host),
    ...(version.extensions.includes('resources_load')
      ? { load: { Average1Min, Average5Min, Average10Min, Processes: metrics.processes } }
      : {}),
  };
}

/** Threads are numbered as in Linux: the first thread of every core, then the second. */
function cpuOf({ cpus, model, randomFor }: Host, version: SimulatedVersion) {
  const { processor, sockets } = model;
  const cores = cpus / sockets / 2;
  const random = randomFor('clock');
  const mhz = (): number => Math.round(processor.mhz * (0.9 + 0.2 * random()));
  const flags = version.extensions.includes('resources_cpu_flags')
    ? { flags: ['aes', 'avx2', 'sse4_2'] }
    : {};
  const coreOf = (socket: number, core: number) => ({
    core,
    die: 0,
    threads: [0, 1].map((thread) => ({
      id: thread * sockets * cores + socket * cores + core,
      numa_node: socket,
      thread,
      online: true,
      isolated: false,
    })),
    frequency: mhz(),
    ...flags,
  });
  return {
    architecture: 'x86_64',
    sockets: Array.from({ length: sockets }, (_, socket) => ({
      name: processor.name,
      vendor: processor.vendor,
      socket,
      cache: [
        { level: 1, type: 'Data', size: 48 * kibibyte },
        { level: 1, type: 'Instruction', size: 32 * kibibyte },
        { level: 2, type: 'Unified', size: 1280 * kibibyte },
        { level: 3, type: 'Unified', size: 12 * mebibyte },
      ],
      cores: Array.from({ length: cores }, (_unused, core) => coreOf(socket, core)),
      frequency: mhz(),
      frequency_minimum: 800,
      frequency_turbo: Math.round(processor.mhz * 1.3),
    })),
    total: cpus,
  };
}

/**
 * Reports installed memory and the memory used by processes. These values differ from `sysinfo` in the member
 * state, which excludes kernel-reserved memory from the total and does not count caches as free.
 */
function memoryOf(
  { ramBytes, model: { sockets }, randomFor }: Host,
  { memoryInUse, memoryFree, ram }: HostMetrics,
) {
  const hugepages_total = randomFor('hugepages')() < 0.25 ? ramBytes / 8 : 0;
  const whole = { hugepages_total, hugepages_used: hugepages_total / 2, total: ramBytes };
  const node = {
    hugepages_total: whole.hugepages_total / sockets,
    hugepages_used: whole.hugepages_used / sockets,
    total: whole.total / sockets,
    // Unlike the host's figure, this includes caches and shared memory.
    used: wholePages((ram - memoryFree) / sockets),
  };
  return {
    nodes: Array.from({ length: sockets }, (_, numa_node) => ({ numa_node, ...node })),
    hugepages_size: 2 * mebibyte,
    ...whole,
    used: memoryInUse,
  };
}

function systemOf({ model: { vendor, product }, randomFor }: Host) {
  const random = randomFor('system');
  const named = { vendor, version: 'A01', serial: serial(random, 7) };
  return {
    uuid: seededUuid(random),
    vendor,
    product,
    family: product.split(' ')[0] ?? '',
    version: '',
    sku: '',
    serial: named.serial,
    type: 'physical',
    firmware: { vendor, date: '11/20/2023', version: '1.9.2' },
    chassis: { ...named, type: 'Rack Mount Chassis' },
    motherboard: { ...named, product: '0TTCTJ' },
  };
}
