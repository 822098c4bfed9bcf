import { Link } from 'react-router';
import type { DatabaseRole } from '~domain/database/roles.ts';
import { isWaiting, reportedStatusOf, probeStatusOf, productName } from '~domain/members/member-status.ts';
import { type Reading, readingsOf } from '~domain/members/readings.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { StatusShape, probeShape } from '#web/core/components/StatusShape.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type MemberChipProps = {
  member: Member;
  snapshot: ClusterSnapshot;
  nowMs: number;
  /** The database roles to show as a tag. Omit a role that all members in the list have. */
  tagged: readonly DatabaseRole[];
};

/** Shows a member's name between its reported status icon and its probe result. */
export function MemberChip({ member, snapshot, nowMs, tagged }: MemberChipProps) {
  const paths = usePaths();
  const lxd = reportedStatusOf(member, snapshot, nowMs);
  const probeStatus = probeStatusOf(member.probe, snapshot, nowMs);
  const waits = isWaiting(member, snapshot, nowMs);
  const { role } = readingsOf(member, snapshot, nowMs);
  return (
    <Link
      to={paths.member(snapshot.cluster.key, member.server_name)}
      className="flex h-8 items-center gap-2 rounded-sm border border-line bg-sunken px-2.5 hover:border-edge hover:bg-hover"
    >
      <StatusShape shape={lxd.shape} />
      <span className="sr-only">
        {productName(snapshot.cluster)} reports {lxd.word}:
      </span>
      <UntrustedText text={member.server_name} className="one-line min-w-0 font-medium" />
      {tagged.includes(role.value) && <RoleTag role={role} />}
      {/* When space is limited, truncate the probe result before the name. */}
      <span className="ml-auto flex min-w-0 shrink-[999999] items-center gap-1 border-l border-line pl-2 text-sm text-soft">
        <span className="sr-only">probe:</span>
        {(waits || probeStatus.state !== 'answering') && (
          <StatusShape shape={probeShape(probeStatus, waits)} className="size-3" />
        )}
        <span className="one-line">{waits ? 'Waiting' : probeStatus.word}</span>
      </span>
    </Link>
  );
}

/** Voters get a solid border, and last known roles a dashed one. */
function RoleTag({ role }: { role: Reading<DatabaseRole> }) {
  const frame = role.value === 'stand-by' ? 'border-transparent text-faint' : 'border-control text-soft';
  const look = role.isCurrent ? frame : 'border-dashed border-edge text-faint';
  return (
    <span className={`shrink-0 rounded-[2px] border px-1 text-xs leading-3.5 ${look}`}>
      {role.isCurrent ? role.value : `was ${role.value}`}
    </span>
  );
}
