import type { UseQueryResult } from '@tanstack/react-query';
import { type ReactNode, useCallback, useMemo, useRef, useState } from 'react';
import { findNewestCopy } from '~domain/instances/copies.ts';
import { describeLongInterval, describeReducedCoverage } from '~domain/instances/instance-coverage.ts';
import { instanceId } from '~domain/instances/instance.ts';
import { splitUserTerms } from '~domain/instances/user-filter.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import type { InstancesResponse } from '~wire/detail.ts';
import type { InstanceUsageResponse } from '~wire/instance-usage.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { FIGURE_NAMES } from '~wire/usage-series.ts';
import { useCanAct } from '#web/core/api/useCanAct.ts';
import { AFFECTED } from '#web/core/url/affected.ts';
import { useAt } from '#web/core/url/at.tsx';
import { FILTER, toggleStatus } from '#web/core/url/filters.ts';
import { CHOSEN_COLUMNS, INSTANCE_SORT, type InstanceColumn } from '#web/core/url/instances.ts';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { useColumns, useSort } from '#web/core/url/remembered.ts';
import { isInAccessNotice } from '#web/lib/access/access-topics.ts';
import type { Filter } from '#web/lib/rows.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { USUAL_WIDTH_REM } from '#web/ui/LongTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { useWidthRem } from '#web/ui/useWidthRem.ts';
import { QueryStatusNote } from '../QueryStatusNote.tsx';
import { RowTools } from '../slots.tsx';
import { StatusShape } from '../StatusShape.tsx';
import { TextFilter } from '../TextFilter.tsx';
import { describeScope } from './affected-rows.ts';
import { findingsOf } from './findings.ts';
import { COPY_TRAITS, HAS_PROBLEM, TRAITS, filterInstances } from './instance-filter.ts';
import {
  type InstanceRow,
  countStatuses,
  headlineOf,
  kindOf,
  pluralize,
  rowFromUsage,
  shownStatus,
  sortInstances,
  toRows,
} from './instance-rows.ts';
import { InstanceColumnsMenu } from './InstanceColumnsMenu.tsx';
import { InstanceSortMenu } from './InstanceSortMenu.tsx';
import { InstanceShape } from './InstanceStatus.tsx';
import { InstanceTable } from './InstanceTable.tsx';
import { InstancesDenied, NoInstances } from './NoInstances.tsx';
import { withSizeReadings } from './row-figures.ts';
import { UnmeasuredNotes } from './UnmeasuredNotes.tsx';
import { UsageNote } from './UsageNote.tsx';
import { useAffectedRows } from './useAffectedRows.ts';
import { EXPENDABLE, useDefaultColumns } from './useDefaultColumns.ts';
import { arrivesLater, isAwaited, useFilledColumns } from './useFilledColumns.ts';
import { useInstanceFilter } from './useInstanceFilter.ts';
import { WatchMenu } from './WatchMenu.tsx';

type InstanceListProps = {
  query: Pick<UseQueryResult<InstancesResponse>, 'error' | 'data'>;
  usage: Pick<UseQueryResult<InstanceUsageResponse>, 'error' | 'data'>;
  /** True if `usage` is from before the member went down. */
  isUsageLastKnown?: boolean;
  snapshot: ClusterSnapshot;
  briefing: readonly BriefingItem[];
  nowMs: number;
  columns: readonly InstanceColumn[];
  /** Adds the page's headline. */
  isPage?: boolean;
  emptyMessage: string;
  /** Shown above the table. */
  note?: ReactNode;
};

const NOTE = 'border-b border-line px-5 py-2.5 text-sm text-soft';
const NONE: readonly never[] = [];

/** The columns that the metrics provide. */
const METRICS_COLUMNS: ReadonlySet<InstanceColumn> = new Set([
  'name',
  'member',
  'project',
  'cpu',
  'memory',
  ...FIGURE_NAMES,
]);

/** A filterable, sortable list of instances. */
export function InstanceList({
  query,
  usage,
  isUsageLastKnown = false,
  snapshot,
  briefing,
  nowMs,
  columns,
  isPage = false,
  emptyMessage,
  note,
}: InstanceListProps) {
  const { cluster, rings: polls } = snapshot;
  const [filter, setFilter] = useParam(FILTER);
  const [sort, setSort] = useSort(INSTANCE_SORT, 'instanceSort');
  const instances = query.data?.value ?? NONE;
  const readings = usage.data?.value ?? NONE;
  const part = query.data?.part;
  const metricsOnly = part?.status === 'refused' && instances.length === 0 && readings.length > 0;
  // A backlog of events passes within seconds. The list says so, and keeps its statuses for filters and actions.
  const { outdated: hasBacklog = false, ...poll } = polls.instances;
  const findings = useStableValue(
    findingsOf({ ...snapshot, rings: { ...polls, instances: poll } }, briefing, part, nowMs),
  );
  const all = useMemo(
    () =>
      metricsOnly
        ? readings.map(rowFromUsage)
        : withSizeReadings(toRows(instances, readings, findings, isUsageLastKnown), usage.data),
    [metricsOnly, instances, readings, findings, isUsageLastKnown, usage.data],
  );
  const at = useAt();
  const [scope, setScope] = useParam(AFFECTED);
  const inScope = useAffectedRows(all, findings, scope, at);
  const { rows, textMatches, isSettled, caveat } = useInstanceFilter(cluster.key, inScope, filter);
  const shown = useMemo(() => sortInstances(rows, sort), [rows, sort]);
  const count =
    shown.length === all.length || !isSettled
      ? formatCount(all.length)
      : `${formatCount(shown.length)} of ${formatCount(all.length)}`;
  const [choice, setChoice] = useColumns(CHOSEN_COLUMNS, 'instanceColumns');
  const withValues = useFilledColumns(columns, all);
  const maySelect = at === 'live' && !metricsOnly;
  const awaited = at === 'live' ? choice?.filter((column) => isAwaited(column, all, usage.data)) : undefined;
  const kept = [sort.column, ...(awaited ?? NONE)];
  const readable = metricsOnly ? columns.filter((column) => METRICS_COLUMNS.has(column)) : columns;
  const available = readable.filter((column) => withValues.includes(column) || kept.includes(column));
  // A first choice includes the architecture by default, and it is omitted where it is the same for all.
  const empty = readable.filter(
    (column) => choice?.includes(column) && !available.includes(column) && column !== 'architecture',
  );
  const offered = readable.filter(
    (column) => available.includes(column) || arrivesLater(column) || empty.includes(column),
  );
  const ruler = useRef<HTMLDivElement>(null);
  const widthRem = useWidthRem(ruler, USUAL_WIDTH_REM);
  const defaults = useDefaultColumns(available, all, {
    expendable: EXPENDABLE,
    widthRem,
    sorted: sort.column,
    hasCheckbox: maySelect,
  });
  // A first choice keeps the defaults that this list lacks, because they can have values later or in another list.
  const chosen = choice ?? defaults;
  const visibleColumns = useStableValue(
    available.filter((column) => chosen.includes(column) || column === sort.column),
  );
  const hasData = metricsOnly || (query.data !== undefined && query.data.value !== null);
  const mayAct = useCanAct(cluster.key);
  const [keys, setKeys] = useState<ReadonlySet<string>>(new Set());
  const onSelect = useCallback(
    (key: string, isSelected: boolean) =>
      setKeys(
        (before) => new Set(isSelected ? [...before, key] : [...before].filter((each) => each !== key)),
      ),
    [],
  );
  // Actions never apply to selected rows that the filter hides.
  const chosenIds = new Set(
    keys.size === 0 || !maySelect ? NONE : shown.map(instanceId).filter((id) => keys.has(id)),
  );
  // They go by the listed status, so that they stay available during an election.
  const selected = chosenIds.size === 0 ? NONE : instances.filter((each) => chosenIds.has(instanceId(each)));
  const isDenied = part !== undefined && isInAccessNotice('instances', part) && all.length === 0;
  const isOutdated = hasBacklog || !findings.isListCurrent;
  const showsLastKnown = findings.isListCurrent && (hasBacklog || query.error !== null);
  const coverage = describeReducedCoverage(polls, nowMs) ?? describeLongInterval(polls);
  const usagePath = usePaths().usage(cluster.key);
  const tools = (
    <>
      <InstanceFilters
        all={all}
        counted={isSettled ? textMatches : null}
        filter={filter}
        onFilter={setFilter}
      />
      {isPage && (
        <TextLink to={usagePath} className="text-sm">
          Usage over time
        </TextLink>
      )}
      {/* The summary keeps its space under the selection, so that selecting never moves the table. */}
      <div
        className={`grid text-sm *:col-start-1 *:row-start-1 *:flex *:min-h-7 *:min-w-0 *:items-center *:gap-2 md:ml-auto md:*:justify-end ${maySelect ? 'max-w-full min-w-[min(22rem,100%)]' : 'max-md:hidden'}`}
      >
        <div className={selected.length === 0 ? '' : 'invisible'}>
          {COPY_TRAITS.filter((trait) => filter.statuses.includes(trait) || countOf(trait, all) > 0).map(
            (trait) => (
              <FilterButton
                key={trait}
                status={trait}
                rows={isSettled ? rows : null}
                filter={filter}
                onFilter={setFilter}
              />
            ),
          )}
          <UntrustedText text={describeKinds(all)} className="one-line text-faint" />
        </div>
        {selected.length > 0 && (
          <div className="w-0 min-w-full!">
            <p role="status" className="font-medium whitespace-nowrap">
              {formatCount(selected.length)} selected
            </p>
            <Button
              look="link"
              aria-label="Clear selection"
              onClick={() => setKeys(new Set())}
              className="h-6 shrink-0"
            >
              Clear
            </Button>
            <WatchMenu cluster={cluster.key} instances={selected} />
            {mayAct && <RowTools kind="instances" selected={selected} all={all} />}
          </div>
        )}
      </div>
      <InstanceSortMenu available={available} sort={sort} onChange={setSort} />
      <InstanceColumnsMenu
        offered={offered}
        filled={withValues}
        emptyCount={empty.length}
        chosen={chosen}
        sorted={sort.column}
        onChange={setChoice}
      />
    </>
  );
  const headline = useMemo(() => headlineOf(all), [all]);
  const scopeTitle = isStandalone(snapshot) ? 'On this server' : 'On all members';
  const panel = (
    <Panel
      title={isPage ? scopeTitle : 'Instances'}
      count={hasData && !isDenied ? count : ''}
      tools={hasData && all.length > 0 && tools}
    >
      {/* Has the table's width, also while there is no table. */}
      <div ref={ruler} />
      {metricsOnly && (
        <p className={NOTE}>
          Rollcall's certificate can read metrics but cannot list instances. Only running instances are shown,
          and unexpected stops are not detected.{' '}
          <DocLink page="enrollment#which-token">Compare the access levels</DocLink>
        </p>
      )}
      {isDenied && <InstancesDenied cluster={cluster} />}
      {!metricsOnly && !isDenied && part?.status !== 'ok' && (
        <QueryStatusNote query={query} part={part} topic="instances" cluster={cluster} nowMs={nowMs} />
      )}
      {part?.status === 'ok' && (isOutdated || query.error !== null) && (
        <p role="status" className={`${NOTE} in-data-stale:hidden`}>
          This list may be out of date.{' '}
          {query.error === null
            ? 'Rollcall has not been able to read the latest changes.'
            : `Failed to refresh: ${query.error.message}`}
        </p>
      )}
      {coverage !== null && (
        <p className={NOTE}>
          {coverage} <DocLink page="instances#reduced-coverage">About coverage</DocLink>
        </p>
      )}
      {all.length > 0 && note}
      {all.length > 0 && scope !== null && (
        <p className={NOTE}>
          <UntrustedText
            text={
              inScope.length === 0
                ? 'These instances are no longer affected in this way.'
                : describeScope(scope)
            }
          />{' '}
          <Button look="link" onClick={() => setScope(null)}>
            Show all
          </Button>
        </p>
      )}
      {all.length > 0 && (metricsOnly || isUsageLastKnown || !isOutdated) && (
        <UsageNote query={usage} isLastKnown={isUsageLastKnown} nowMs={nowMs} className={NOTE} />
      )}
      {all.length > 0 && caveat !== '' && (
        <p role="status" className={NOTE}>
          {caveat}
        </p>
      )}
      {filter.statuses.some((each) => COPY_TRAITS.includes(each)) && all.length > 0 && (
        <p className={NOTE}>{describeCopyFilter(inScope)}</p>
      )}
      {hasData && !isDenied && all.length === 0 && <NoInstances title={emptyMessage} cluster={cluster} />}
      {inScope.length > 0 && shown.length === 0 && isSettled && (
        <EmptyState
          title="No matching instances."
          action={
            <Button onClick={() => setFilter({ text: '', statuses: [] })}>
              Show all {formatCount(inScope.length)}
            </Button>
          }
        />
      )}
      {shown.length > 0 && (
        <InstanceTable
          instances={shown}
          columns={visibleColumns}
          areColumnsChosen={choice !== null}
          filterText={splitUserTerms(filter.text).rest}
          sort={sort}
          onSort={setSort}
          nowMs={nowMs}
          selected={maySelect ? keys : undefined}
          onSelect={onSelect}
        />
      )}
      {shown.length > 0 && (
        <UnmeasuredNotes rows={all} columns={available} unsizedPools={usage.data?.unsizedPools} />
      )}
    </Panel>
  );
  if (!isPage) return panel;
  return (
    <main className="flex flex-col gap-3">
      <h1 className="sr-only">Instances</h1>
      <p className="text-verdict font-medium tracking-[-0.012em]">
        {instances.length === 0 ? 'Instances' : `${showsLastKnown ? 'Last known: ' : ''}${headline}`}
      </p>
      {panel}
    </main>
  );
}

function describeCopyFilter(rows: readonly InstanceRow[]): string {
  const unread = rows.filter((row) => findNewestCopy(row) === undefined).length;
  const omitted =
    unread === 0 ? '' : ` Omitted because their copies have not been read: ${formatCount(unread)}.`;
  return `Rollcall knows snapshots, backups, exports and replicas, but not the copies that other tools make.${omitted}`;
}

const countOf = (status: string, rows: readonly InstanceRow[]): number =>
  rows.filter((row) => TRAITS.get(status)?.applies(row) ?? shownStatus(row) === status).length;

type InstanceFiltersProps = {
  all: readonly InstanceRow[];
  /** The rows that the text matches. Null while they are not known. */
  counted: readonly InstanceRow[] | null;
  filter: Filter;
  onFilter(filter: Filter): void;
};

/** The buttons come from all rows, so that they keep their places while the user types. */
function InstanceFilters({ all, counted, filter, onFilter }: InstanceFiltersProps) {
  const statuses = new Set([
    ...countStatuses(all).map(([status]) => status),
    ...filter.statuses.filter((status) => !TRAITS.has(status)),
    ...[...TRAITS.keys()]
      .filter((trait) => !COPY_TRAITS.includes(trait))
      .filter((trait) => filter.statuses.includes(trait) || countOf(trait, all) > 0),
  ]);
  // Statuses are alternatives, so only the traits narrow their counts.
  const withTraits =
    counted &&
    filterInstances(counted, { text: '', statuses: filter.statuses.filter((status) => TRAITS.has(status)) });
  const withAll = withTraits && filterInstances(withTraits, { ...filter, text: '' });
  return (
    <>
      <TextFilter
        label="Filter instances"
        placeholder="Filter instances"
        hint="Type any text in the list, a pool, a network, or a user key with its value, such as user.team=web."
        text={filter.text}
        onChange={(text) => onFilter({ ...filter, text })}
      />
      <div role="group" aria-label="Filter by status" className="flex min-w-0 flex-wrap items-center gap-1.5">
        {[...statuses].map((status) => (
          <FilterButton
            key={status}
            status={status}
            rows={TRAITS.has(status) ? withAll : withTraits}
            filter={filter}
            onFilter={onFilter}
          />
        ))}
      </div>
    </>
  );
}

type FilterLabelProps = { status: string; rows: readonly InstanceRow[] | null };

type FilterButtonProps = FilterLabelProps & Pick<InstanceFiltersProps, 'filter' | 'onFilter'>;

const FilterButton = ({ filter, onFilter, ...label }: FilterButtonProps) => (
  <Button
    look="tool"
    aria-pressed={filter.statuses.includes(label.status)}
    onClick={() => onFilter(toggleStatus(filter, label.status))}
    className="max-w-56 shrink-0"
  >
    <FilterLabel {...label} />
  </Button>
);

/** Rows that match only by their last known status are counted apart, so that they do not look current. */
function FilterLabel({ status, rows }: FilterLabelProps) {
  const count = rows && countOf(status, rows);
  const lastKnown = (rows ?? NONE).filter(({ lastStatuses }) => lastStatuses?.includes(status)).length;
  const isAllLastKnown = count === 0 && lastKnown > 0;
  const counts = [
    !isAllLastKnown && (count === null ? '–' : formatCount(count)),
    lastKnown > 0 && `${formatCount(lastKnown)} last known`,
  ];
  return (
    <>
      {status === HAS_PROBLEM && <StatusShape shape="attention" className="size-3" />}
      {!TRAITS.has(status) && <InstanceShape status={isAllLastKnown ? 'Unknown' : status} />}
      <UntrustedText text={TRAITS.get(status)?.label ?? status} className="one-line" />
      <span className="whitespace-nowrap text-faint">{counts.filter(Boolean).join(' + ')}</span>
    </>
  );
}

const describeKinds = (all: readonly InstanceRow[]): string =>
  [...Map.groupBy(all, kindOf)]
    .flatMap(([kind, group]) => (kind === '' ? [] : pluralize(group.length, kind)))
    .join(', ');
