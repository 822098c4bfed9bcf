import {
  allowedCoresOf,
  cpuLimitOf,
  hasVmDefaults,
  isAllowanceUnknown,
} from '~domain/resources/instance-limits.ts';
import type { Instance } from '~wire/instance.ts';
import { formatCpu } from '#web/lib/text/units.ts';

export function describeCpuLimit(instance: Instance): { text: string | undefined; note?: string } {
  const { type, limits, cpuAllowance } = instance;
  const cpus = limits?.cpu ?? (hasVmDefaults(instance) ? '1 (default)' : undefined);
  if (isAllowanceUnknown(instance)) return { text: cpus ?? 'all CPUs', note: 'An allowance may also apply.' };
  // A VM can inherit an allowance from a profile, and ignores it.
  if (type !== 'container' || cpuAllowance === undefined) return { text: cpus };
  const text = cpus === undefined ? cpuAllowance : `${cpus}, allowance ${cpuAllowance}`;
  if (cpuAllowance.endsWith('%'))
    return { text, note: 'A soft share, which applies only while the CPUs are busy.' };
  const cores = cpuLimitOf(instance);
  return cores === null || allowedCoresOf(cpuAllowance) === null
    ? { text }
    : { text, note: `At most ${formatCpu(cores)} of one CPU.` };
}
