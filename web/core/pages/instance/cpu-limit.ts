import { cpuLimitOf, hasVmDefaults, isAllowanceUnknown } from '~domain/resources/instance-limits.ts';
import type { Instance } from '~wire/instance.ts';
import { CPU_UNIT_NOTE, formatCpu } from '#web/lib/text/units.ts';

/** `text` is the limit in the unit of the usage, and undefined if there is none. `note` quotes the options behind it. */
export function describeCpuLimit(instance: Instance): { text: string | undefined; note: string } {
  const { type, limits } = instance;
  // A VM can inherit an allowance from a profile, and ignores it.
  const allowance = type === 'container' ? instance.cpuAllowance : undefined;
  const isUnknown = isAllowanceUnknown(instance);
  const limit = cpuLimitOf(isUnknown ? { ...instance, hasAllLimits: true } : instance);
  const options = [
    limits?.cpu !== undefined && `limits.cpu=${limits.cpu}`,
    allowance !== undefined && `limits.cpu.allowance=${allowance}`,
  ].filter(Boolean);
  const notes = [
    limit !== null && `${CPU_UNIT_NOTE}.`,
    options.length > 0 && `Configured as ${options.join(' and ')}.`,
    options.length === 0 && hasVmDefaults(instance) && 'This is the default for a VM.',
    allowance?.endsWith('%') && 'That allowance is a soft share, which applies only while the CPUs are busy.',
    isUnknown && 'An allowance may also apply.',
  ];
  const note = notes.filter(Boolean).join(' ');
  if (limit !== null) return { text: formatCpu(limit), note };
  if (limits?.cpu !== undefined) return { text: 'unknown', note };
  return { text: isUnknown || allowance !== undefined ? 'all CPUs' : undefined, note };
}
