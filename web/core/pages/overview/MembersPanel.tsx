import { lazy, useRef } from 'react';
import { useSearchParams } from 'react-router';
import { reportedStatusOf, probeStatusOf, productName } from '~domain/members/member-status.ts';
import type { Look } from '~domain/verdict/look.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Verdict } from '~wire/verdict.ts';
import { RowTools } from '#web/core/components/slots.tsx';
import { TextFilter } from '#web/core/components/TextFilter.tsx';
import { FILTER } from '#web/core/url/filters.ts';
import {
  ARRANGEMENT,
  ARRANGEMENTS,
  type Arrangement,
  type Column,
  DEFAULT_COLUMNS,
  DETAILS,
  VISIBLE_COLUMNS,
  SORT,
} from '#web/core/url/overview.ts';
import { useParam, withParam } from '#web/core/url/param.ts';
import { useColumns, useSort } from '#web/core/url/remembered.ts';
import { describeVersions } from '#web/lib/status/member-version.ts';
import type { PollTopic } from '#web/lib/status/poll-messages.ts';
import { Button } from '#web/ui/Button.tsx';
import { Choice } from '#web/ui/Choice.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { USUAL_WIDTH_REM } from '#web/ui/LongTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { Popover, closePopover } from '#web/ui/Popover.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { useWidthRem } from '#web/ui/useWidthRem.ts';
import { hasRoomForUrl } from './member-columns.tsx';
import { COLUMN_SOURCES, emptyColumns } from './member-empty-columns.ts';
import { MemberTable } from './MemberTable.tsx';
import { MissingNotes } from './MissingNotes.tsx';
import { StatusFilter } from './StatusFilter.tsx';
import { useShownMembers } from './useShownMembers.ts';

/** Load the menus lazily so that they do not delay the member rows. */
const SortMenu = lazy(async () => ({ default: (await import('./SortMenu.tsx')).SortMenu }));
const ColumnsMenu = lazy(async () => ({ default: (await import('./ColumnsMenu.tsx')).ColumnsMenu }));
const MemberGroups = lazy(async () => ({ default: (await import('./MemberGroups.tsx')).MemberGroups }));

type MembersPanelProps = {
  snapshot: ClusterSnapshot;
  verdict: Verdict;
  look: Look;
  changes: readonly RecordedChange[];
  nowMs: number;
};

export function MembersPanel({ snapshot, verdict, look, changes, nowMs }: MembersPanelProps) {
  const [filter, setFilter] = useParam(FILTER);
  const [arrangement, setArrangement] = useParam(ARRANGEMENT);
  const [sort, setSort] = useSort(SORT, 'memberSort');
  const [chosenColumns, setColumns] = useColumns(VISIBLE_COLUMNS, 'memberColumns');
  const empty = emptyColumns(snapshot);
  const ruler = useRef<HTMLDivElement>(null);
  const widthRem = useWidthRem(ruler, USUAL_WIDTH_REM);
  const wanted = chosenColumns ?? DEFAULT_COLUMNS.filter((column) => !empty.includes(column));
  const addsUrl = chosenColumns === null && hasRoomForUrl(snapshot, wanted, widthRem);
  const columns: readonly Column[] = addsUrl ? [...wanted, 'url'] : wanted;
  const isHeld = usePanelInUse(ruler);
  const { members, isSearching } = useShownMembers(snapshot, sort, nowMs, isHeld);
  const all = snapshot.members.length;
  const count = members.length === all ? String(all) : `${members.length} of ${all}`;
  const tools = (
    <div className="member-tools order-last flex min-w-0 flex-1 items-center justify-end gap-x-2 text-soft">
      <TextFilter
        label="Filter members"
        text={filter.text}
        onChange={(text) => setFilter({ ...filter, text })}
      />
      <Button look="ghost" popoverTarget="member-options" className="h-7 shrink-0">
        Options
        {filter.statuses.length > 0 && <span className="text-accent">filtered</span>}
      </Button>
      <Popover
        id="member-options"
        label="Member options"
        align="end"
        className="w-80 flex-col items-start gap-3 p-3! open:flex"
      >
        <Choice
          label="Member view"
          options={ARRANGEMENTS}
          labels={ARRANGEMENT_LABELS}
          selected={arrangement}
          onSelect={setArrangement}
        />
        <div className="flex flex-wrap gap-2 md:hidden">
          {arrangement === 'table' && (
            <Suspense>
              <SortMenu columns={columns} sort={sort} onChange={setSort} />
            </Suspense>
          )}
          <RowTools kind="cluster" />
        </div>
        <DetailsLink className="min-[22.5rem]:hidden" />
        {/* Last, because it grows when a new status appears. */}
        <StatusFilter
          members={snapshot.members}
          stale={{
            lxd: snapshot.members.every((member) => reportedStatusOf(member, snapshot, nowMs).stale),
            probe: snapshot.members.every(
              ({ probe }) => probeStatusOf(probe, snapshot, nowMs).state === 'unknown',
            ),
          }}
          isHeld={isHeld}
          filter={filter}
          onChange={setFilter}
        />
      </Popover>
      <div className="flex items-center gap-x-3 max-md:hidden">
        {arrangement === 'table' && (
          <Suspense fallback={<div className="w-17" />}>
            <ColumnsMenu snapshot={snapshot} nowMs={nowMs} columns={columns} onChange={setColumns} />
          </Suspense>
        )}
        <RowTools kind="cluster" />
      </div>
    </div>
  );
  return (
    <Panel
      title="Members"
      count={count}
      tools={
        <>
          <DetailsLink className={besideFilter(filter.text !== '')} />
          {tools}
          <Versions snapshot={snapshot} />
        </>
      }
    >
      <div ref={ruler} />
      {members.length === 0 ? (
        <EmptyState
          title={isSearching ? 'Searching instances…' : 'No matching members.'}
          action={<Button onClick={() => setFilter({ text: '', statuses: [] })}>Show all {all}</Button>}
        />
      ) : arrangement === 'table' ? (
        <MemberTable
          snapshot={snapshot}
          members={members}
          changes={changes}
          columns={columns}
          sort={sort}
          onSort={setSort}
          look={look}
          nowMs={nowMs}
        />
      ) : (
        <Suspense>
          <MemberGroups
            snapshot={snapshot}
            quorum={verdict.quorum}
            members={members}
            arrangement={arrangement}
            nowMs={nowMs}
          />
        </Suspense>
      )}
      <MissingNotes
        className="border-t border-line py-2"
        snapshot={snapshot}
        topics={topicsOf(arrangement, columns)}
        nowMs={nowMs}
      />
    </Panel>
  );
}

/** On a phone, the filter needs the link's room while it is in use. On the narrowest, the link is in the options. */
const besideFilter = (isFiltered: boolean): string =>
  `max-sm:-ml-1 max-[22.5rem]:hidden max-sm:[header:has(input[type=search]:focus)_&]:hidden ${isFiltered ? 'max-sm:hidden' : ''}`;

function DetailsLink({ className }: { className: string }) {
  const [params] = useSearchParams();
  return (
    <TextLink
      to={{ search: withParam(params, DETAILS, 'cluster').toString() }}
      replace
      preventScrollReset
      onClick={closePopover}
      aria-label="Cluster details"
      className={`text-sm leading-6 ${className}`}
    >
      <span className="max-md:hidden">Cluster details</span>
      <span className="md:hidden">Details</span>
    </TextLink>
  );
}

/** The product and its versions, which differ during an upgrade. */
function Versions({ snapshot }: { snapshot: ClusterSnapshot }) {
  const { cluster, members } = snapshot;
  if (cluster.product === null) return null;
  const text =
    describeVersions(snapshot, members) ?? `${productName(cluster)} ${cluster.serverVersion ?? ''}`;
  return (
    <p className="one-line max-w-64 text-sm text-faint max-md:hidden">
      <UntrustedText text={text} />
    </p>
  );
}

const ARRANGEMENT_LABELS = { table: 'Table', domains: 'Failure domains', groups: 'Groups' } as const;

/** Returns the data sources that the current view needs. */
function topicsOf(arrangement: Arrangement, columns: readonly Column[]): PollTopic[] {
  if (arrangement === 'domains') return [];
  if (arrangement === 'groups') return ['groups'];
  return [...new Set(columns.flatMap((column) => COLUMN_SOURCES[column]?.topic ?? []))];
}
