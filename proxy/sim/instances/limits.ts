import type { Member } from '../member.ts';
import { type Instance, isUp } from './instance.ts';
import { settingsOf } from './settings.ts';

type Limits = { cpus: number | null; memory: number | null; disk: number | null };

const UNITS: Record<string, number> = { kB: 1e3, MB: 1e6, GB: 1e9, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30 };

function bytesOf(size = ''): number | null {
  const [, amount, unit = ''] = /^(\d+)([A-Za-z]*)$/.exec(size) ?? [];
  return Number(amount) * (UNITS[unit] ?? 1) || null;
}

/** Generating an instance's settings is too slow to repeat for thousands of instances on each request. */
const limitsCache = new WeakMap<Instance, Limits>();

export function limitsOf(instance: Instance, seed: number): Limits {
  const cached = limitsCache.get(instance);
  if (cached) return cached;
  const { config, devices } = settingsOf(instance, seed);
  const isVm = instance.type === 'virtual-machine';
  const unlimited = isVm ? { cpus: 1, memory: 2 ** 30 } : { cpus: null, memory: null };
  const limits = {
    cpus: Number(config['limits.cpu']) || unlimited.cpus,
    memory: bytesOf(config['limits.memory']) ?? unlimited.memory,
    disk: bytesOf(devices['root']?.['size']),
  };
  limitsCache.set(instance, limits);
  return limits;
}

/** The total RAM of the VMs that run on the member. */
export const guestRamOn = ({ id }: Member, instances: readonly Instance[], seed: number): number =>
  instances
    .filter((each) => each.memberId === id && each.type === 'virtual-machine' && isUp(each))
    .reduce((sum, vm) => sum + (limitsOf(vm, seed).memory ?? 0), 0);
