import { useCallback, useRef } from 'react';
import { type DomainLossEffect, type VoterSpread, voterSpread } from '~domain/database/voter-spread.ts';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import type { Quorum } from '~wire/verdict.ts';
import { DatabaseRolesHelp } from '#web/core/components/DatabaseRolesHelp.tsx';
import { RowTools } from '#web/core/components/slots.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import type { Arrangement } from '#web/core/url/overview.ts';
import { textWidthRem } from '#web/lib/text/short-names.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { useVirtualRows } from '#web/ui/useVirtualRows.ts';
import { type MemberGroup, membersByDomain, membersByGroup } from './member-groups.ts';
import { MemberChip } from './MemberChip.tsx';

type MemberGroupsProps = {
  snapshot: ClusterSnapshot;
  quorum: Quorum;
  members: readonly Member[];
  arrangement: Exclude<Arrangement, 'table'>;
  nowMs: number;
};

/** Shows members by failure domain or cluster group, with the distribution of voters. */
export function MemberGroups({ snapshot, quorum, members, arrangement, nowMs }: MemberGroupsProps) {
  const scroller = useRef<HTMLDivElement>(null);
  const spread = voterSpread(snapshot, quorum, nowMs);
  const lanes =
    arrangement === 'domains' ? membersByDomain(spread.domains, members) : membersByGroup(snapshot, members);
  const keys = useStableValue(lanes.map(({ key }) => key));
  const keyOf = useCallback((index: number) => keys[index] ?? '', [keys]);
  const { rows, heightPx, measure } = useVirtualRows({
    count: lanes.length,
    scroller,
    keyOf,
    estimateHeightPx,
  });
  return (
    <>
      {arrangement === 'domains' && <SpreadNote spread={spread} />}
      {/* The list scrolls, so it must be focusable. */}
      <div
        ref={scroller}
        role="group"
        aria-label={arrangement === 'domains' ? 'Failure domains' : 'Cluster groups'}
        tabIndex={0}
        className="max-h-[max(40rem,75dvh)] min-h-0 overflow-y-auto xl:max-h-dvh"
      >
        <ul className="relative" style={{ height: heightPx }}>
          {rows.map(({ index, topPx }) => {
            const lane = lanes[index];
            if (lane === undefined) return null;
            return (
              <li
                key={lane.key}
                ref={measure}
                data-index={index}
                style={{ transform: `translateY(${topPx}px)` }}
                className={`absolute inset-x-0 top-0 grid gap-x-6 gap-y-2 px-5 py-3 md:grid-cols-[15rem_minmax(0,1fr)] ${index === 0 ? '' : 'border-t border-line'}`}
              >
                <LaneHeader lane={lane} quorum={quorum} group={arrangement === 'groups' ? lane.name : null} />
                <Chips lane={lane} snapshot={snapshot} nowMs={nowMs} />
              </li>
            );
          })}
        </ul>
      </div>
      <div className="flex min-h-7 shrink-0 items-center border-t border-line px-5 print:hidden">
        <DatabaseRolesHelp />
      </div>
    </>
  );
}

/** The height of a group whose members fit on one line, which is the minimum. */
const estimateHeightPx = (): number => 64;

const LOSS_SHAPES: Readonly<Record<DomainLossEffect, StatusShapeKind | null>> = {
  stops: 'attention',
  'stops-now': 'attention',
  holds: null,
  unknown: 'unknown',
};
const LOSS_LABELS: Readonly<Record<DomainLossEffect, string>> = {
  stops: 'losing it stops the database',
  'stops-now': 'currently, losing it stops the database',
  holds: 'the database survives losing it',
  unknown: 'the effect of losing it is unknown',
};

function SpreadNote({ spread: { sentence, domains, sound } }: { spread: VoterSpread }) {
  const fragile = domains.some(({ loss }) => loss === 'stops' || loss === 'stops-now');
  // Do not warn about a single failure domain, because most clusters have only one.
  const shape = sound ? 'online' : fragile && domains.length > 1 ? 'attention' : 'unknown';
  return (
    <p className="flex shrink-0 items-baseline gap-2.5 border-b border-line bg-sunken px-5 py-2.5">
      <StatusShape shape={shape} className="size-3.5 translate-y-0.5" />
      <UntrustedText text={sentence} />
    </p>
  );
}

type LaneHeaderProps = {
  lane: MemberGroup;
  quorum: Quorum;
  /** The cluster group name. Null for failure domains and ungrouped members. */
  group: string | null;
};

function LaneHeader({ lane, quorum, group }: LaneHeaderProps) {
  const { name, description, members, count, voters, loss } = lane;
  const countPrefix = members.length === count ? '' : `${formatCount(members.length)} of `;
  const shape = loss === null ? null : LOSS_SHAPES[loss];
  return (
    <div className="min-w-0">
      <div className="flex items-center gap-2">
        <h3 className="one-line font-semibold">
          {name === null ? 'Ungrouped' : <UntrustedText text={name} />}
        </h3>
        {group !== null && <RowTools kind="group" name={group} />}
      </div>
      <p className="text-sm text-soft">
        {countPrefix}
        {count === 1 ? '1 member' : `${formatCount(count)} members`}, {voters} of {quorum.voters} voters
      </p>
      {loss !== null && (
        <p className="flex items-baseline gap-1.5 text-sm text-faint">
          {shape !== null && <StatusShape shape={shape} className="size-3 translate-y-0.5" />}
          {LOSS_LABELS[loss]}
        </p>
      )}
      {description !== '' && (
        <p className="line-clamp-2 text-sm text-faint">
          <UntrustedText text={description} />
        </p>
      )}
    </div>
  );
}

/**
 * The maximum number of members shown per group. Unhealthy members and voters sort first, so they are the
 * last to be hidden.
 */
const MAX_CHIPS = 60;
/** Room for a role and a failed probe, so that a chip keeps its width. */
const BESIDE_NAME_REM = 16;
const TAGGED = ['leader', 'voter', 'stand-by'] as const;

type ChipsProps = { lane: MemberGroup; snapshot: ClusterSnapshot; nowMs: number };

function Chips({ lane, snapshot, nowMs }: ChipsProps) {
  const more = lane.members.length - MAX_CHIPS;
  return (
    <ul className="flex min-w-0 flex-wrap items-start gap-2">
      {lane.members.slice(0, MAX_CHIPS).map((member) => (
        <li
          key={member.server_name}
          className="max-w-[min(30rem,100%)] xl:max-w-[min(30rem,50%-.25rem)]"
          style={{ width: `${Math.ceil(textWidthRem(member.server_name)) + BESIDE_NAME_REM}rem` }}
        >
          <MemberChip member={member} snapshot={snapshot} nowMs={nowMs} tagged={TAGGED} />
        </li>
      ))}
      {more > 0 && (
        <li className="flex h-8 items-center text-soft">and {formatCount(more)} more in the table</li>
      )}
    </ul>
  );
}
