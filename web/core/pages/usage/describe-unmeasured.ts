import { qualifiedName } from '~domain/instances/instance-name.ts';
import { nameList } from '~domain/problems/phrases.ts';
import type { UsageBreakdown } from '~wire/breakdown.ts';
import type { BreakdownChart } from '~wire/usage-series.ts';
import { formatCount } from '#web/lib/text/units.ts';

function namesOf({ count, instances }: UsageBreakdown['withProxy']): string {
  const more = count - instances.length;
  return instances.map(qualifiedName).join(', ') + (more > 0 ? ` and ${formatCount(more)} more` : '');
}

/** Names the instances that a chart lacks, such as `Not measured on ZFS: db, web and 3 more.` */
export function describeUnmeasured(unmeasured: UsageBreakdown['unmeasured'][number]): string {
  const { count, onZfs } = unmeasured;
  if (onZfs === count) return `Not measured on ZFS: ${namesOf(unmeasured)}.`;
  return `Not measured: ${namesOf(unmeasured)}${onZfs > 0 ? ` (${formatCount(onZfs)} on ZFS)` : ''}.`;
}

export const describeLacking = ({ unmeasured, withProxy }: UsageBreakdown, chart: BreakdownChart): string =>
  [
    ...unmeasured.filter((each) => each.chart === chart && each.count > 0).map(describeUnmeasured),
    ...(chart === 'network' && withProxy.count > 0
      ? [`Incomplete, because the traffic of a proxy device is not counted: ${namesOf(withProxy)}.`]
      : []),
  ].join(' ');

export function describeUnread(unread: UsageBreakdown['unread']): string {
  const names = [...new Set(unread.flatMap(({ members }) => members))].toSorted();
  return `The shaded periods are incomplete.${names.length > 0 ? ` Not read: ${nameList(names)}.` : ''}`;
}
