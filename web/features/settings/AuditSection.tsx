import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { csvOf, timeCell } from '~domain/text/csv.ts';
import { DAY_MS, MINUTE_MS } from '~domain/time.ts';
import { type AuditEntry, AuditKind, COMMAND_LINE } from '~wire/audit.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { isOperatorOnlyError } from '#web/core/api/settings.ts';
import { TextFilter } from '#web/core/components/TextFilter.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { DataTable } from '#web/ui/DataTable.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Failure } from '#web/ui/Failure.tsx';
import { Select } from '#web/ui/Field.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { auditQuery } from './api/audit.ts';
import { actionOf, withClusterNames } from './audit-detail.ts';
import type { SectionProps } from './sections.ts';
import { AUDIT_DAYS, AUDIT_FILTER } from './url/audit.ts';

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
  'instance-watch-changed': 'watched or unwatched an instance',
  'incident-acknowledged': 'acknowledged an incident',
  'silence-created': 'created a silence',
  'silence-ended': 'ended a silence',
  'cluster-added': 'added a cluster',
  'maintenance-started': 'started rolling maintenance',
  'maintenance-command': 'sent a maintenance command',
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

/** Shows the audit log. Available to operators only. */
export function AuditSection({ settings: { clusters } }: SectionProps) {
  const nowMs = useNow('live');
  const [openedMs] = useState(nowMs);
  const [filter, setFilter] = useParam(AUDIT_FILTER);
  const { data, error } = useQuery(auditQuery(openedMs - filter.days * DAY_MS));
  const nameOf = (id: string): string => clusters.find(({ key }) => key === id)?.name ?? id;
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
      <Select
        compact
        aria-label="Event type"
        value={filter.kind ?? ''}
        onChange={({ target }) =>
          setFilter({ ...filter, kind: AuditKind.options.find((kind) => kind === target.value) ?? null })
        }
      >
        <option value="">all events</option>
        {AuditKind.options.map((kind) => (
          <option key={kind} value={kind}>
            {KIND_LABELS[kind]}
          </option>
        ))}
      </Select>
      <Select
        compact
        aria-label="Time range"
        value={filter.days}
        onChange={({ target }) =>
          setFilter({ ...filter, days: AUDIT_DAYS.find((days) => String(days) === target.value) ?? 1 })
        }
      >
        {AUDIT_DAYS.map((days) => (
          <option key={days} value={days}>
            {DAYS_LABELS[days]}
          </option>
        ))}
      </Select>
      <Button
        look="tool"
        disabled={filtered.length === 0}
        onClick={() => saveAsCsv(filtered, nameOf)}
        className="ml-auto"
      >
        Export as CSV
      </Button>
    </>
  );
  if (isOperatorOnlyError(error))
    return (
      <Panel title="Events">
        <EmptyState
          title="The audit log requires access to all clusters"
          action={<DocLink page="access#roles">About roles</DocLink>}
        >
          Your access is limited to some clusters. Ask an operator of all clusters to export the log for you.
        </EmptyState>
      </Panel>
    );
  const isFiltered = filter.kind !== null || filter.name !== '' || filter.action !== '';
  const nextStep = isFiltered ? (
    <Button onClick={() => setFilter({ ...filter, kind: null, name: '', action: '' })}>Clear filters</Button>
  ) : filter.days < 365 ? (
    <Button onClick={() => setFilter({ ...filter, days: 365 })}>Show the last year</Button>
  ) : (
    <DocLink page="access#the-audit-log">About the audit log</DocLink>
  );
  return (
    <Panel
      title="Events"
      count={data === undefined ? '' : `${formatCount(filtered.length)}${data.cutAtMs === null ? '' : '+'}`}
      tools={tools}
    >
      <Failure of={error} className="px-5 py-4" />
      {data !== undefined && filtered.length === 0 && (
        <EmptyState
          title={isFiltered ? 'No matching events.' : `No events in the ${DAYS_LABELS[filter.days]}.`}
          action={nextStep}
        >
          The log records logins, actions and changes to notes, silences, tokens and display links.
        </EmptyState>
      )}
      {filter.action !== '' && filtered.length > 0 && (
        <ActionFilterBar
          entries={filtered}
          nameOf={nameOf}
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
                  nameOf={nameOf}
                  onChoose={(action) => setFilter({ ...filter, kind: null, name: '', action })}
                />
              ),
            },
            {
              head: 'Source',
              cell: ({ address, by }) => (
                <>
                  <UntrustedText text={address} />{' '}
                  {address !== COMMAND_LINE && <span className="text-faint">{AUTH_METHOD_LABELS[by]}</span>}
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
  );
}

/** `onChoose` filters the log to a single action. */
type DetailProps = { entry: AuditEntry; nameOf: (id: string) => string; onChoose(action: string): void };

function Detail({ entry, nameOf, onChoose }: DetailProps) {
  const action = actionOf(entry);
  if (action === null) return <UntrustedText text={withClusterNames(entry, nameOf)} />;
  const { id, cluster, what } = action;
  return (
    <>
      <UntrustedText text={nameOf(cluster)} />: <UntrustedText text={what} />{' '}
      <Button look="link" onClick={() => onChoose(id)} className="underline underline-offset-3">
        Show only this action
      </Button>
    </>
  );
}

type ActionFilterBarProps = {
  entries: readonly AuditEntry[];
  nameOf: (id: string) => string;
  nowMs: number;
  onClear(): void;
};

/**
 * Shown while the log is filtered to one action. Links to the cluster timeline for that action and clears the
 * filter.
 */
function ActionFilterBar({ entries, nameOf, nowMs, onClear }: ActionFilterBarProps) {
  const paths = usePaths();
  const [last, first] = [entries[0], entries.at(-1)];
  const cluster = last && actionOf(last)?.cluster;
  const endMs = last?.kind === 'action-ended' ? last.atMs : nowMs;
  return (
    <p className="flex flex-wrap gap-x-4 border-b border-line px-5 py-2">
      {first !== undefined && cluster !== undefined && (
        <TextLink
          to={paths.timeline(cluster, {
            period: { fromMs: first.atMs - MINUTE_MS, toMs: Math.min(endMs + MINUTE_MS, nowMs) },
          })}
          look="inline"
        >
          View the <UntrustedText text={nameOf(cluster)} /> timeline for this action
        </TextLink>
      )}
      <Button look="link" onClick={onClear} className="underline underline-offset-3">
        Show all events
      </Button>
    </p>
  );
}

function saveAsCsv(entries: readonly AuditEntry[], nameOf: (id: string) => string): void {
  const rows = entries.map(({ atMs, kind, name, by, address, detail }) => [
    timeCell(atMs),
    kind,
    name,
    by,
    address,
    withClusterNames({ kind, detail }, nameOf),
  ]);
  const text = csvOf({ header: ['time', 'kind', 'name', 'by', 'address', 'detail'], rows });
  const url = URL.createObjectURL(new Blob([text], { type: 'text/csv' }));
  const link = Object.assign(document.createElement('a'), { href: url, download: 'audit.csv' });
  link.click();
  URL.revokeObjectURL(url);
}
