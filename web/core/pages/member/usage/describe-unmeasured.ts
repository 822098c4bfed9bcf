import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { UsageBreakdown } from '~wire/breakdown.ts';
import { formatCount } from '#web/lib/text/units.ts';

/** Names the instances that a chart lacks, such as `Not measured on ZFS: db, web and 3 more.` */
export function describeUnmeasured({
  count,
  onZfs,
  instances,
}: UsageBreakdown['unmeasured'][number]): string {
  const more = count - instances.length;
  const names = instances.map(qualifiedName).join(', ') + (more > 0 ? ` and ${formatCount(more)} more` : '');
  if (onZfs === count) return `Not measured on ZFS: ${names}.`;
  return `Not measured: ${names}${onZfs > 0 ? ` (${formatCount(onZfs)} on ZFS)` : ''}.`;
}
