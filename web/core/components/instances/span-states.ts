/** How the spans of an instance are drawn and named, on its page, in its lane and in the list. */

import { describeCause } from '~domain/instances/spans.ts';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { InstanceSpan } from '~wire/instance-history.ts';

/** Nothing is drawn for the time in which the instance did not exist, or was not expected to run. */
const SHAPES: Readonly<Record<InstanceSpan['condition'], StatusShapeKind | null>> = {
  up: 'online',
  down: 'offline',
  planned: 'evacuated',
  stopped: null,
  unknown: 'unknown',
  absent: null,
};

export const spanShape = ({ condition }: InstanceSpan): StatusShapeKind | null => SHAPES[condition];

function describeSpan({ condition, status, member, cause }: InstanceSpan): string {
  if (condition === 'absent') return 'Did not exist';
  if (condition === 'down') return cause?.kind === 'unknown' ? 'Down' : `Down: ${describeCause(cause)}`;
  if (condition === 'planned') return describeCause(cause);
  if (condition === 'unknown' || status === null) return 'Unknown';
  return member === null || member === '' ? status : `${status} on ${member}`;
}

export const toSpanIntervals = (spans: readonly InstanceSpan[]) =>
  spans.map((span) => ({
    fromMs: span.fromMs,
    toMs: span.toMs,
    value: { shape: spanShape(span), label: describeSpan(span) },
  }));
