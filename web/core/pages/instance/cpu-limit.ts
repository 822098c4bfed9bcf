import type { Instance } from '~wire/instance.ts';
import { formatCpu } from '#web/lib/text/units.ts';

/** `isRecorded` means that the instance may come from history, which does not keep the allowance. */
export function describeCpuLimit(
  { type, limits, cpuAllowance }: Instance,
  isRecorded: boolean,
): { text: string | undefined; note?: string } {
  const cpus = limits?.cpu;
  // A VM can inherit an allowance from a profile, and ignores it.
  if (type !== 'container') return { text: cpus };
  if (cpuAllowance === undefined)
    return isRecorded ? { text: cpus ?? 'all CPUs', note: 'An allowance may also apply.' } : { text: cpus };
  const text = cpus === undefined ? cpuAllowance : `${cpus}, allowance ${cpuAllowance}`;
  if (cpuAllowance.endsWith('%'))
    return { text, note: 'A soft share, which applies only while the CPUs are busy.' };
  const [, quotaMs, periodMs] = /^(\d+)(?:ms)?\/([1-9]\d*)(?:ms)?$/.exec(cpuAllowance) ?? [];
  if (quotaMs === undefined) return { text };
  return { text, note: `At most ${formatCpu(Number(quotaMs) / Number(periodMs))} of one CPU.` };
}
