import type { HostUsage, Member } from '../member.ts';
import { seededRandom } from '../random.ts';
import type { Host } from './host.ts';

const minuteMs = 60_000;
const pageBytes = 4096;

/** Host metrics at one point in time. Memory is in bytes. */
export type HostMetrics = HostUsage & {
  /** Total memory, excluding the part reserved by the kernel. */
  ram: number;
  /** Memory that is not used by processes or caches. */
  memoryFree: number;
};

/**
 * Returns a slowly drifting value between 0 and 1, the sum of three sine waves with unrelated periods. It is
 * a pure function of time, so it needs no timer.
 */
export const drift = (random: () => number, nowMs: number): number => {
  const waves = [7, 41, 190].map((minutes) =>
    Math.sin((nowMs / (minutes * minuteMs) + random()) * 2 * Math.PI),
  );
  return 0.5 + waves.reduce((sum, wave) => sum + wave, 0) / (2 * waves.length);
};

export const wholePages = (bytes: number): number => Math.round(bytes / pageBytes) * pageBytes;

const hundredths = (value: number): number => Math.round(value * 100) / 100;

/** The share of a host's otherwise unused memory that the page cache leaves free. */
const FREE_SHARE = 0.8;

function metricsOf({ load, memoryInUse, memoryShared, processes }: HostUsage, ram: number): HostMetrics {
  return {
    load: [hundredths(load[0]), hundredths(load[1]), hundredths(load[2])],
    ram,
    memoryInUse: wholePages(memoryInUse),
    memoryShared: wholePages(memoryShared),
    memoryFree: wholePages(FREE_SHARE * Math.max(0, ram - memoryInUse - memoryShared)),
    processes,
  };
}

/** Returns deterministic pseudo-random metrics for `nowMs`, unless an injected fault overrides them. */
export function hostMetrics(member: Member, host: Host, nowMs: number, guestBytes: number): HostMetrics {
  const ram = wholePages(host.ramBytes * 0.98);
  if (member.usageAt) return metricsOf(member.usageAt(nowMs), ram);
  const random = host.randomFor('figures');
  const busy = 0.1 + random() * 0.4;
  const { load: forcedLoad, memory: forcedMemory } = member.forced;
  const load = (delayMinutes: number): number =>
    hundredths(
      host.cpus * (forcedLoad ?? busy * drift(seededRandom(member.id), nowMs - delayMinutes * minuteMs)),
    );
  const baseline = 0.25 + 0.4 * random() + 0.1 * drift(random, nowMs);
  // Overcommitted guests have touched only part of their RAM, so that only a fault fills a host.
  const guests = Math.min(guestBytes / host.ramBytes, 0.6, (forcedMemory ?? 1) * 0.8);
  const inUse = forcedMemory ?? guests + baseline * (1 - guests / 0.75);
  const cached = forcedMemory === null ? 0.02 + 0.1 * random() : 0;
  return {
    load: [load(0), load(2), load(6)],
    ram,
    memoryInUse: wholePages(host.ramBytes * (inUse - guests)),
    memoryShared: wholePages(host.ramBytes * guests),
    memoryFree: wholePages(ram * Math.max(0, 1 - inUse - cached)),
    processes: Math.floor(200 + 600 * busy + 100 * drift(random, nowMs)),
  };
}
