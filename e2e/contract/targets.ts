import { versions } from '#sim/versions.ts';
import type { Product, TestCluster } from '../clusters/cluster.ts';
import type { IncusMajor } from '../clusters/incus-packages.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startReal } from '../clusters/real.ts';
import { startSimulated, type ContractVersion } from '../clusters/simulated.ts';
import type { MaybeAvailable, Software } from '../clusters/software.ts';
import {
  type Difference,
  INCUS_6,
  INCUS_7,
  LXD_5_0,
  LXD_5_21,
  LXD_6,
  LXD_6_10,
  SIMULATED,
} from './differences.ts';
import type { Traits } from './subject.ts';

/** A cluster to check, or the reason to skip it. */
export type Target = { title: string } & (Startable | { missing: string });

type Startable = { product: Product; real: boolean; start(): Promise<TestCluster>; traits: Traits };

/** The minimum that LXD and Incus accept. The default is 20 s. */
const SHORT_THRESHOLD_S = 11;

const real = (
  product: string,
  software: MaybeAvailable<Software>,
  differences: readonly Difference[],
): Target =>
  'missing' in software
    ? { title: `real ${product}`, missing: software.missing }
    : {
        title: `real ${software.label}`,
        product: software.product,
        real: true,
        start: () => startReal(software, { offlineThresholdS: SHORT_THRESHOLD_S }),
        traits: { offlineThresholdMs: SHORT_THRESHOLD_S * 1000, differences },
      };

/** Checks the `lxd` that is first on PATH. */
export async function realLxd(): Promise<Target> {
  const software = await findLxd();
  return real('LXD', software, 'missing' in software ? [] : lxdDifferences(software));
}

function lxdDifferences({ label }: Software): readonly Difference[] {
  if (label.startsWith('LXD 5.0.')) return LXD_5_0;
  if (label.startsWith('LXD 5.')) return LXD_5_21;
  return /^LXD 6\.\d\b/.test(label) ? LXD_6 : LXD_6_10;
}

export const realIncus = async (major: IncusMajor): Promise<Target> =>
  real(`Incus ${major}`, await findIncus(major), major === 6 ? INCUS_6 : INCUS_7);

const SIMULATED_SPEED = 10;
const SIMULATED_RELEASES: Record<ContractVersion, readonly Difference[]> = {
  'lxd-5.0': LXD_5_0,
  'lxd-5.21': LXD_5_21,
  'lxd-6': LXD_6,
  'lxd-6.10': LXD_6_10,
  'incus-6': ['unmeasured-disks-omitted'],
  // The simulator has no filters, which Rollcall never sends, and the same series of file systems on every version.
  'incus-7.8': INCUS_7.filter((each) => each !== 'members-filtered' && each !== 'no-file-system-on-dir'),
};

export const simulated = (version: ContractVersion): Target => ({
  title: `simulated ${version}`,
  product: versions[version].product,
  real: false,
  start: () => startSimulated({ version, speed: SIMULATED_SPEED }),
  // The simulator uses the default of 20 s.
  traits: {
    offlineThresholdMs: 20_000 / SIMULATED_SPEED,
    differences: [...SIMULATED, ...SIMULATED_RELEASES[version]],
  },
});
