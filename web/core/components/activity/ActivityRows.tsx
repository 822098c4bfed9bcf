import { type ReactNode, useState } from 'react';
import { nameList } from '~domain/problems/phrases.ts';
import { formatCount } from '~domain/text/quantities.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { ActivityKind, ActivityRow } from '~wire/activity.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { type ActivityScope, type ActivityState, useActivity } from '#web/core/api/activity.ts';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { textInZone } from '#web/lib/status/in-zone.ts';
import {
  formatBetween,
  formatClock,
  formatDate,
  formatFull,
  formatInstant,
  zoneOffsetMs,
} from '#web/lib/time/instant.ts';
import { Badge } from '#web/ui/Badge.tsx';
import { Button } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { StatusShape } from '../StatusShape.tsx';
import { KIND_LABELS } from './kind-labels.ts';
import { Parts } from './Parts.tsx';

/** `placeOf` names where a row happened, as far as the page does not say so already. */
type Shared = { scope: ActivityScope; placeOf(row: ActivityRow): string; nowMs: number };

const MARKED_KINDS: ReadonlySet<ActivityKind> = new Set(['data-removed', 'less-protection', 'access']);
const WEEKDAY = new Intl.DateTimeFormat('en', { weekday: 'long', timeZone: 'UTC' });
const NOTE = 'border-t border-line px-5 py-2 text-soft first:border-t-0';

/** Names up to two members, and counts more. */
export const describeMembers = ({ members }: ActivityRow): string =>
  members.length > 2 ? `${members.length} members` : nameList(members);

/** For a list of several clusters. */
export const describePlace =
  (clusters: readonly ClusterSummary[]) =>
  (row: ActivityRow): string => {
    const cluster = clusters.find(({ key }) => key === row.cluster);
    return [cluster?.name ?? row.cluster, !cluster?.standalone && describeMembers(row)]
      .filter(Boolean)
      .join(', ');
  };

/** The rows of a list under the names of their days, newest first. `empty` is shown if there are none. */
export function ActivityRows({
  state,
  empty,
  heading: Heading = 'h3',
  ...shared
}: Shared & { state: ActivityState; empty: ReactNode; heading?: 'h2' | 'h3' }) {
  const zone = useZone();
  const { first, rows, isOutdated, failure } = state;
  const days = Map.groupBy(rows, ({ atMs }) => formatDate(atMs, zone));
  return (
    <div
      aria-busy={isOutdated}
      data-stale={failure === undefined ? undefined : ''}
      className="@container aria-busy:opacity-60"
    >
      <Status state={state} nowMs={shared.nowMs} />
      {first?.historyError !== undefined && (
        <p role="status" className={NOTE}>
          Entries may be missing, because the history cannot be written: {first.historyError}.
        </p>
      )}
      {first !== undefined && rows.length === 0 && failure === undefined && empty}
      {Array.from(days, ([date, own]) => {
        const atMs = own[0]?.atMs ?? 0;
        return (
          <div key={date} className="border-t border-line first:border-t-0">
            <Heading className="bg-hover px-5 py-1.5 text-sm font-semibold text-soft">
              {WEEKDAY.format(atMs + zoneOffsetMs(atMs, zone))}, {date}
            </Heading>
            <ol aria-label={`Activity on ${date}, newest first`}>
              {own.map((row) => (
                <Row key={row.id} row={row} {...shared} />
              ))}
            </ol>
          </div>
        );
      })}
      <More state={state} />
      {first !== undefined && first.unreadable > 0 && (
        <p className={NOTE}>
          {formatCount(first.unreadable)} more cannot be read by this version of Rollcall.
        </p>
      )}
    </div>
  );
}

function Status({ state: { first, failure }, nowMs }: { state: ActivityState; nowMs: number }) {
  const zone = useZone();
  if (failure === undefined)
    return (
      first === undefined && (
        <p data-awaited role="status" className={NOTE}>
          Loading…
        </p>
      )
    );
  const problem = first ? `Not updated since ${formatInstant(first.toMs, zone, nowMs)}.` : 'Failed to load.';
  return (
    <p role="status" className={NOTE}>
      {problem} {failure}
    </p>
  );
}

const More = ({ state: { loadMore } }: { state: ActivityState }) =>
  loadMore !== null && (
    <p className={NOTE}>
      <Button look="link" onClick={loadMore}>
        Show older entries
      </Button>
    </p>
  );

function Row({ row, isNested = false, ...shared }: Shared & { row: ActivityRow; isNested?: boolean }) {
  const [zone, paths, [isOpen, setOpen]] = [useZone(), usePaths(), useState(false)];
  const { cluster, atMs, sinceMs = atMs, kind, by, parts, isFolded } = row;
  const isDay = kind === 'routine' && isFolded;
  const local = parts.map((part) => ({ ...part, text: textInZone(part.text, atMs, zone) }));
  const toggle = (label: ReactNode) => (
    <Button
      look="ghost"
      aria-expanded={isOpen}
      onClick={() => setOpen(!isOpen)}
      className={`-my-0.5 -ml-1.5 self-start text-left text-soft ${isDay ? '' : '-mr-1 shrink-0'}`}
    >
      <Icon name={isOpen ? 'chevron' : 'right'} className="size-3.5" />
      {label}
    </Button>
  );
  return (
    <li className="border-t border-line">
      <div className="grid grid-cols-[auto_minmax(0,1fr)_auto] items-baseline gap-x-4 px-5 py-1.5 @3xl:grid-cols-[3.75rem_7.5rem_minmax(0,1fr)_auto]">
        <span className={isDay ? '@max-3xl:hidden' : ''}>
          {!isDay && cluster !== null && (
            <TextLink
              to={paths.at(atMs).cluster(cluster)}
              title={`View the overview at ${formatFull(atMs, zone)}`}
            >
              <time dateTime={new Date(atMs).toISOString()}>
                {formatClock(atMs, zone).slice(0, isNested ? 8 : 5)}
              </time>
            </TextLink>
          )}
        </span>{' '}
        <span className={`wrap-anywhere text-soft ${isDay ? '@max-3xl:hidden' : ''}`}>
          <UntrustedText text={by} />
        </span>{' '}
        <div
          className={`flex items-baseline gap-x-1.5 wrap-anywhere @max-3xl:order-last @max-3xl:col-span-3 ${isNested ? '@3xl:pl-6' : ''}`}
        >
          {isDay ? (
            toggle(<Parts parts={local} />)
          ) : (
            <>
              {isFolded && toggle(<span className="sr-only">Entries</span>)}
              {kind === 'failed' && <StatusShape shape="offline" className="size-3 shrink-0" />}
              <p className="min-w-0 flex-1">
                <Parts parts={local} />
                {atMs - sinceMs >= MINUTE_MS && (
                  <span className="text-faint">, {formatBetween(sinceMs, atMs, zone)}</span>
                )}
              </p>{' '}
              {MARKED_KINDS.has(kind) && !isNested && (
                <Badge tone="tone-attention">{KIND_LABELS[kind]}</Badge>
              )}
            </>
          )}
        </div>{' '}
        <span className="max-w-44 text-right text-sm wrap-anywhere text-faint empty:hidden @3xl:w-44 @3xl:text-left">
          {!isDay && <UntrustedText text={shared.placeOf(row)} />}
        </span>
      </div>
      {isOpen && <Entries id={row.id} {...shared} />}
    </li>
  );
}

function Entries({ id, ...shared }: Shared & { id: string }) {
  const state = useActivity({ ...shared.scope, row: id }, true);
  return (
    <div className="bg-hover/50">
      <Status state={state} nowMs={shared.nowMs} />
      <ol aria-label="Entries, newest first">
        {state.rows.map((row) => (
          <Row key={row.id} row={row} isNested {...shared} />
        ))}
      </ol>
      <More state={state} />
    </div>
  );
}
