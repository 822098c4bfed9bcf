import { memo, useState } from 'react';
import type { MemberCapacity } from '~features/resilience/wire/resilience.ts';
import { MemberLink } from '#web/core/components/MemberLink.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { formatBytes, formatCount, formatShare } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { type Block, blocksOf, scaleOf } from './capacity-blocks.ts';

const INITIAL_ROWS = 20;

/** The marks differ in fill and outline, so that they can be told apart without color. */
const PHYSICAL = 'rounded-sm border border-soft';
const USED = 'rounded-full bg-ink';
const EXCESS = 'tone-attention border-y-2 border-r-2 border-dotted border-(--mark)';
const BLOCKS: Readonly<Record<Block['kind'], string>> = {
  limit: 'bg-soft text-surface',
  usage: 'border border-dashed border-soft text-soft',
  merged: 'bg-edge text-ink',
};

const LEGEND = [
  ['Physical', `h-3 ${PHYSICAL}`],
  ['Instance limit', `h-3 ${BLOCKS.limit}`],
  ['Instance usage (no limit)', `h-3 ${BLOCKS.usage}`],
  ['Small instances', `h-3 ${BLOCKS.merged}`],
  ['Used', `h-1 ${USED}`],
  ['Overcommitted', `h-3 ${EXCESS}`],
] as const;

/** One bar for each member. The figures beside a bar are its text alternative. */
export const CapacityChart = memo(function CapacityChart({
  capacity,
}: {
  capacity: readonly MemberCapacity[];
}) {
  const [showsAll, setShowsAll] = useState(false);
  const scaleBytes = scaleOf(capacity);
  const shown = showsAll ? capacity : capacity.slice(0, INITIAL_ROWS);
  return (
    <>
      <ul className="flex flex-col gap-3 px-5 py-4">
        {shown.map((member) => (
          <li
            key={member.member}
            className="grid grid-cols-[minmax(0,1fr)] items-center gap-x-4 gap-y-1 md:grid-cols-[6.5rem_minmax(0,1fr)_14.5rem]"
          >
            <MemberLink name={member.member} className="one-line w-fit max-w-full font-medium" />
            <Bar member={member} scaleBytes={scaleBytes} />
            <Figures member={member} />
          </li>
        ))}
      </ul>
      {shown.length < capacity.length && (
        <Button look="link" onClick={() => setShowsAll(true)} className="px-5 pb-3 text-left">
          Show all {formatCount(capacity.length)} members
        </Button>
      )}
      <div
        aria-hidden="true"
        className="flex flex-wrap gap-x-5 gap-y-1 border-t border-line px-5 py-2 text-sm text-soft"
      >
        {LEGEND.map(([label, mark]) => (
          <span key={label} className="flex items-center gap-1.5">
            <span className={`w-5 forced-color-adjust-none ${mark}`} />
            {label}
          </span>
        ))}
      </div>
    </>
  );
});

function Bar({ member, scaleBytes }: { member: MemberCapacity; scaleBytes: number }) {
  const { totalBytes, usedBytes, committedBytes } = member;
  const percent = (bytes: number): string => `${(bytes / scaleBytes) * 100}%`;
  return (
    <div aria-hidden="true" className="relative h-9 forced-color-adjust-none [print-color-adjust:exact]">
      <div className="absolute inset-x-0 top-1 flex h-5">
        {blocksOf(member, scaleBytes).map(({ key, label, bytes, kind }) => (
          <div
            key={key}
            title={`${label}: ${formatBytes(bytes)}`}
            style={{ width: percent(bytes) }}
            className="@container relative shrink-0"
          >
            <div className={`absolute inset-y-0 right-0 left-0.5 flex items-center text-xs ${BLOCKS[kind]}`}>
              <bdi className="one-line hidden px-1 @min-[2.75rem]:block">{label}</bdi>
            </div>
          </div>
        ))}
      </div>
      {totalBytes !== null && (
        <div
          style={{ width: percent(totalBytes) }}
          className={`pointer-events-none absolute top-0 h-7 ${PHYSICAL} ${committedBytes === null ? 'hatched' : ''}`}
        />
      )}
      {totalBytes !== null && committedBytes !== null && committedBytes > totalBytes && (
        <div
          style={{ left: percent(totalBytes), width: percent(committedBytes - totalBytes) }}
          className={`pointer-events-none absolute top-0 h-7 ${EXCESS}`}
        />
      )}
      {usedBytes !== null && (
        <div style={{ width: percent(usedBytes) }} className={`absolute top-8 h-1 ${USED}`} />
      )}
    </div>
  );
}

function Figures({
  member: { totalBytes, usedBytes, committedBytes, instances },
}: {
  member: MemberCapacity;
}) {
  const share = committedBytes !== null && totalBytes ? committedBytes / totalBytes : null;
  const isOver = share !== null && share > 1;
  const unsized = instances.filter(({ bytes }) => bytes === null).length;
  return (
    <div className="text-sm text-soft">
      <p className={`flex items-center gap-1.5 ${isOver ? 'font-semibold text-attention' : 'text-ink'}`}>
        {isOver && <StatusShape shape="attention" className="size-3" />}
        {committedBytes === null ? 'Committed memory unknown' : `${formatBytes(committedBytes)} committed`}
        {share !== null && ` (${formatShare(share)})`}
      </p>
      <p>
        {usedBytes === null ? 'Usage unknown' : `${formatBytes(usedBytes)} used`},{' '}
        {totalBytes === null ? 'size unknown' : `${formatBytes(totalBytes)} physical`}
      </p>
      {unsized > 0 && (
        <p>
          Plus {formatCount(unsized)} {unsized === 1 ? 'instance' : 'instances'} of unknown size
        </p>
      )}
    </div>
  );
}
