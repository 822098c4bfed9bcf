import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';
import { csvOf, timeCell } from '~domain/csv.ts';
import { DAY_MS, MINUTE_MS } from '~domain/time.ts';
import { type AuditEntry, AuditKind } from '~wire/audit.ts';
import { auditQuery } from '../../api/audit.ts';
import { useNow } from '../../api/live-context.tsx';
import { Timestamp } from '../../components/Timestamp.tsx';
import { TextFilter } from '../../components/TextFilter.tsx';
import { formatCount } from '../../lib/units.ts';
import { Button } from '../../ui/Button.tsx';
import { DataTable } from '../../ui/DataTable.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import { AUDIT_DAYS, AUDIT_FILTER } from '../../url/audit.ts';
import { useParam } from '../../url/param.ts';
import { usePaths } from '../../url/paths.ts';
import { reviewPaths } from '../../url/review-paths.ts';

const KIND_LABELS: Readonly<Record<AuditKind, string>> = {
  'log-in': 'logged in',
  'log-in-refused': 'login denied',
  'log-out': 'logged out',
  'log-out-everywhere': 'logged out everywhere',
  'note-written': 'added a note',
  'note-edited': 'edited a note',
  'note-deleted': 'deleted a note',
  'display-link-made': 'created a display link',
  'display-link-revoked': 'revoked a display link',
  'display-link-used': 'used a display link',
  'token-made': 'created a token',
  'token-revoked': 'revoked a token',
  'action-begun': 'started an action',
  'action-ended': 'action ended',
  'problem-dismissed': 'dismissed an instance problem',
  'incident-acknowledged': 'acknowledged an incident',
  'silence-created': 'created a silence',
  'silence-ended': 'ended a silence',
  'cluster-added': 'added a cluster',
};

const AUTH_METHOD_LABELS: Readonly<Record<AuditEntry['by'], string>> = {
  open: 'without login',
  account: 'by password',
  oidc: 'by single sign-on',
  header: 'by reverse proxy',
  display: 'by display link',
  token: 'by token',
};

const DAYS_LABELS = { 1: 'last day', 7: 'last 7 days', 30: 'last 30 days', 365: 'last year' } as const;

const control = 'h-7 max-w-full rounded-sm border border-control bg-surface px-1.5';
const linkClass = 'text-accent underline underline-offset-3';

/** Parses the detail of an action's start or end entry, such as `3f2a9c01 prod: evacuate node-3: done`. */
function actionOf({ kind, detail }: AuditEntry) {
  if (kind !== 'action-begun' && kind !== 'action-ended') return null;
  const [, id, cluster, what] = /^([\da-f]{8}) (\S+): (.*)$/s.exec(detail ?? '') ?? [];
  return id === undefined || cluster === undefined || what === undefined ? null : { id, cluster, what };
}

/** Shows the audit log. Available to operators only. */
export function AuditPage() {
  usePageTitle('Audit log', 'Settings');
  const nowMs = useNow('live');
  const paths = usePaths();
  const [openedMs] = useState(nowMs);
  const [filter, setFilter] = useParam(AUDIT_FILTER);
  const { data, error } = useQuery(auditQuery(openedMs - filter.days * DAY_MS));
  const filtered = (data?.items ?? []).filter(
    (entry) =>
      (filter.kind === null || entry.kind === filter.kind) &&
      (filter.action === '' || actionOf(entry)?.id === filter.action) &&
      (entry.name ?? '').toLowerCase().includes(filter.name.trim().toLowerCase()),
  );
  const tools = (
    <>
      <TextFilter
        label="Filter by user"
        placeholder="User"
        text={filter.name}
        onChange={(name) => setFilter({ ...filter, name })}
      />
      <select
        aria-label="Event type"
        value={filter.kind ?? ''}
        onChange={({ target }) =>
          setFilter({ ...filter, kind: AuditKind.options.find((kind) => kind === target.value) ?? null })
        }
        className={control}
      >
        <option value="">all events</option>
        {AuditKind.options.map((kind) => (
          <option key={kind} value={kind}>
            {KIND_LABELS[kind]}
          </option>
        ))}
      </select>
      <select
        aria-label="Time range"
        value={filter.days}
        onChange={({ target }) =>
          setFilter({ ...filter, days: AUDIT_DAYS.find((days) => String(days) === target.value) ?? 1 })
        }
        className={control}
      >
        {AUDIT_DAYS.map((days) => (
          <option key={days} value={days}>
            {DAYS_LABELS[days]}
          </option>
        ))}
      </select>
      <Button
        look="tool"
        disabled={filtered.length === 0}
        onClick={() => saveAsCsv(filtered)}
        className="ml-auto"
      >
        Export as CSV
      </Button>
    </>
  );
  return (
    <main className="mx-auto flex w-full max-w-[80rem] flex-col gap-5 px-3 py-5 md:px-6 md:py-7">
      <header className="flex flex-col gap-2">
        <p className="text-sm">
          <Link to={paths.settings} className="text-soft hover:text-accent hover:underline">
            Settings
          </Link>
        </p>
        <h1 className="text-verdict font-medium">Audit log</h1>
      </header>
      <Panel title="Events" count={data === undefined ? '' : formatCount(filtered.length)} tools={tools}>
        {error !== null && <p className="px-5 py-4 text-soft">{error.message}</p>}
        {data !== undefined && filtered.length === 0 && (
          <p className="px-5 py-4 text-soft">No matching events.</p>
        )}
        {filter.action !== '' && (
          <ActionFilterBar
            entries={filtered}
            nowMs={nowMs}
            onClear={() => setFilter({ ...filter, action: '' })}
          />
        )}
        {filtered.length > 0 && (
          <DataTable
            label="Audit log, newest first"
            rows={filtered}
            keyOf={({ id }) => String(id)}
            initialRows={200}
            columns={[
              { head: 'Time', cell: ({ atMs }) => <Timestamp atMs={atMs} nowMs={nowMs} /> },
              { head: 'User', cell: ({ name }) => (name === null ? '–' : <UntrustedText text={name} />) },
              { head: 'Event', cell: ({ kind }) => KIND_LABELS[kind] },
              {
                head: 'Detail',
                cell: (entry) => (
                  <Detail
                    entry={entry}
                    onChoose={(action) => setFilter({ ...filter, kind: null, name: '', action })}
                  />
                ),
              },
              {
                head: 'Source',
                cell: ({ address, by }) => (
                  <>
                    <UntrustedText text={address} />{' '}
                    <span className="text-faint">{AUTH_METHOD_LABELS[by]}</span>
                  </>
                ),
              },
            ]}
          />
        )}
        {data !== undefined && data.cutAtMs !== null && (
          <p className="border-t border-line px-5 py-2 text-soft">
            More events exist before <Timestamp atMs={data.cutAtMs} nowMs={nowMs} />.
          </p>
        )}
      </Panel>
    </main>
  );
}

/** `onChoose` filters the log to a single action. */
type DetailProps = { entry: AuditEntry; onChoose(action: string): void };

function Detail({ entry, onChoose }: DetailProps) {
  const action = actionOf(entry);
  if (action === null) return entry.detail !== null && <UntrustedText text={entry.detail} />;
  const { id, cluster, what } = action;
  return (
    <>
      <UntrustedText text={cluster} />: <UntrustedText text={what} />{' '}
      <button type="button" onClick={() => onChoose(id)} className={linkClass}>
        Show only this action
      </button>
    </>
  );
}

type ActionFilterBarProps = { entries: readonly AuditEntry[]; nowMs: number; onClear(): void };

/**
 * Shown while the log is filtered to one action. Links to the cluster timeline for that action and clears the
 * filter.
 */
function ActionFilterBar({ entries, nowMs, onClear }: ActionFilterBarProps) {
  const [last, first] = [entries[0], entries.at(-1)];
  const cluster = last && actionOf(last)?.cluster;
  const endMs = last?.kind === 'action-ended' ? last.atMs : nowMs;
  return (
    <p className="flex flex-wrap gap-x-4 border-b border-line px-5 py-2">
      {first !== undefined && cluster !== undefined && (
        <Link
          to={reviewPaths.timelineOf(cluster, {
            fromMs: first.atMs - MINUTE_MS,
            toMs: Math.min(endMs + MINUTE_MS, nowMs),
          })}
          className={linkClass}
        >
          View the <UntrustedText text={cluster} /> timeline for this action
        </Link>
      )}
      <button type="button" onClick={onClear} className={linkClass}>
        Show all events
      </button>
    </p>
  );
}

function saveAsCsv(entries: readonly AuditEntry[]): void {
  const rows = entries.map(({ atMs, kind, name, by, address, detail }) => [
    timeCell(atMs),
    kind,
    name,
    by,
    address,
    detail,
  ]);
  const text = csvOf({ header: ['time', 'kind', 'name', 'by', 'address', 'detail'], rows });
  const url = URL.createObjectURL(new Blob([text], { type: 'text/csv' }));
  const link = Object.assign(document.createElement('a'), { href: url, download: 'audit.csv' });
  link.click();
  URL.revokeObjectURL(url);
}
