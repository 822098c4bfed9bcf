import { type StatusShapeKind, shapeOf } from '~domain/members/member-status.ts';
import type { Member } from '~wire/snapshot.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { toggleStatus } from '#web/core/url/filters.ts';
import type { Filter } from '#web/lib/rows.ts';
import { Button } from '#web/ui/Button.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useHeldOrder } from './held-order.ts';
import { countStatuses } from './member-rows.ts';

type StatusFilterProps = {
  members: readonly Member[];
  /** Whether the reported statuses and the probe results are stale. */
  stale: { lxd: boolean; probe: boolean };
  /** Keeps each toggle in its place. */
  isHeld: boolean;
  filter: Filter;
  onChange(filter: Filter): void;
};

/** Icons for the probe states, matching those in the table rows. */
const PROBE_SHAPES: ReadonlyMap<string, StatusShapeKind> = new Map([
  ['silent', 'offline'],
  ['wrong', 'attention'],
  ['waiting', 'attention'],
]);

const PROBE_LABELS: ReadonlyMap<string, string> = new Map([
  ['silent', 'Unreachable'],
  ['wrong', 'Unexpected response'],
  ['waiting', 'Waiting'],
]);

function shapeNow(status: string, stale: StatusFilterProps['stale']): StatusShapeKind {
  const probeShape = PROBE_SHAPES.get(status);
  if (probeShape !== undefined) return stale.probe ? 'unknown' : probeShape;
  return stale.lxd ? 'unknown' : shapeOf(status);
}

/** Shows a toggle with a count for each status. A selected or held status stays visible without a count. */
export function StatusFilter({ members, stale, isHeld, filter, onChange }: StatusFilterProps) {
  const counts = new Map(countStatuses(members));
  const statuses = useHeldOrder([...new Set([...counts.keys(), ...filter.statuses])], isHeld);
  return (
    <div role="group" aria-label="Filter by status" className="flex min-w-0 flex-wrap items-center gap-1.5">
      {stale.lxd && <span className="text-sm text-soft">Last known:</span>}
      {statuses.map((status) => (
        <Button
          key={status}
          look="tool"
          aria-pressed={filter.statuses.includes(status)}
          onClick={() => onChange(toggleStatus(filter, status))}
          className="max-w-56"
        >
          <StatusShape shape={shapeNow(status, stale)} className="size-3" />
          <UntrustedText text={PROBE_LABELS.get(status) ?? status} className="one-line" />
          <span className="min-w-[1ch] text-faint">{counts.get(status)}</span>
        </Button>
      ))}
    </div>
  );
}
