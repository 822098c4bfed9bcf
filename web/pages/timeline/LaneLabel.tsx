import { memo } from 'react';
import { Link } from 'react-router';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';

type LaneLabelProps = {
  name: string;
  to: string;
  shape: StatusShapeKind;
  statusLabel: string;
  /** `left` means that the member is no longer in the cluster. */
  role: 'leader' | 'left' | null;
  widthPx: number;
};

/** Shows a member's name and its status at the end of the visible range. */
export const LaneLabel = memo(function LaneLabel({
  name,
  to,
  shape,
  statusLabel,
  role,
  widthPx,
}: LaneLabelProps) {
  return (
    <div
      style={{ width: widthPx }}
      className="flex shrink-0 cursor-default items-center gap-2 border-r border-line pr-2 pl-5 max-sm:pl-3"
    >
      <span title={statusLabel} className="flex">
        <StatusShape shape={shape} className="size-3" />
        <span className="sr-only">
          <UntrustedText text={statusLabel} />
        </span>
      </span>
      {/* The name has priority. If the role does not fit, it wraps onto a second line that is clipped. */}
      <span className="flex h-5 min-w-0 flex-1 flex-wrap items-center gap-x-2 gap-y-3 overflow-clip [overflow-clip-margin:4px]">
        <Link
          to={to}
          draggable={false}
          title={name}
          className="one-line max-w-full flex-auto font-medium hover:text-accent hover:underline"
        >
          <UntrustedText text={name} />
        </Link>
        {role !== null && <span className="text-xs text-soft">{role}</span>}
      </span>
    </div>
  );
});
