import { hashOf, pick, seededRandom } from '../random.ts';
import type { Random } from '../random.ts';

const gibibyte = 2 ** 30;

/** Used as `kernel_version` in `GET /1.0` and as the version of in-tree drivers. */
export const kernelVersion = '6.8.0-45-generic';

const smallXeon = { vendor: 'GenuineIntel', name: 'Intel(R) Xeon(R) E-2334 CPU @ 3.40GHz', mhz: 3400 };
const xeon = { vendor: 'GenuineIntel', name: 'Intel(R) Xeon(R) Silver 4309Y CPU @ 2.80GHz', mhz: 2800 };
const smallEpyc = { vendor: 'AuthenticAMD', name: 'AMD EPYC 7232P 8-Core Processor', mhz: 3100 };
const epyc = { vendor: 'AuthenticAMD', name: 'AMD EPYC 7313P 16-Core Processor', mhz: 3000 };

/** Real server models, keyed by total CPU threads. */
const models = {
  8: [
    { vendor: 'Dell Inc.', product: 'PowerEdge R250', processor: smallXeon, sockets: 1 },
    { vendor: 'HPE', product: 'ProLiant DL20 Gen10 Plus', processor: smallXeon, sockets: 1 },
  ],
  16: [
    { vendor: 'Supermicro', product: 'SYS-110P-WTR', processor: xeon, sockets: 1 },
    { vendor: 'HPE', product: 'ProLiant DL325 Gen10 Plus', processor: smallEpyc, sockets: 1 },
  ],
  32: [
    { vendor: 'Dell Inc.', product: 'PowerEdge R650', processor: xeon, sockets: 2 },
    { vendor: 'Lenovo', product: 'ThinkSystem SR635', processor: epyc, sockets: 1 },
  ],
} as const;

/** Disk models with nominal sizes of 0.96, 1.92, 3.84 and 7.68 TB. */
const smallDisk = { model: 'SAMSUNG MZQL2960HCJR-00A07', size: 960_197_124_096 };
const poolDisks = [
  smallDisk,
  { model: 'SAMSUNG MZQL21T9HCJR-00A07', size: 1_920_383_410_176 },
  { model: 'SAMSUNG MZQL23T8HCLS-00A07', size: 3_840_755_982_336 },
  { model: 'SAMSUNG MZQL27T6HBLA-00A07', size: 7_681_501_126_656 },
];

/** The simulated machine of a member. All hardware data in the API is derived from it. */
export type Host = ReturnType<typeof hostOf>;

/**
 * Generates a member's hardware from the seed and the member ID, so that renaming the member does not change
 * it.
 */
export function hostOf(memberId: number, seed: number) {
  /**
   * Each hardware component has its own random number generator, so changing one component does not affect
   * the others.
   */
  const randomFor = (part: string): Random => seededRandom(hashOf(`${seed}/${memberId}/${part}`));
  const random = randomFor('machine');
  /** Total threads across all sockets. */
  const cpus = pick(random, [8, 16, 32] as const) ?? 16;
  return {
    model: models[cpus][random() < 0.5 ? 0 : 1],
    cpus,
    /** Installed memory, including the part reserved by the kernel. */
    ramBytes: cpus * 4 * gibibyte,
    gpus: cpus > 8 && random() < 0.4 ? 1 + Math.floor(random() * 2) : 0,
    /** The model of the two mirrored NVMe disks of the local pool. */
    poolDisk: pick(random, poolDisks) ?? smallDisk,
    hardDisks: random() < 0.4 ? 4 : 0,
    randomFor,
  };
}
