import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { Display } from '~wire/display.ts';
import { displaysQuery, revokeDisplay } from '#web/core/api/displays.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { Button } from '#web/ui/Button.tsx';
import { Failure } from '#web/ui/Failure.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { StackedTable } from '../StackedTable.tsx';
import { RelativeTime } from '../time/RelativeTime.tsx';
import { RevokeDialog } from './RevokeDialog.tsx';

type NamedCluster = { key: string; name: string };

/** The clusters that a token or display link can access. */
export function ClusterScope({
  scope,
  clusters,
}: {
  scope: Display['clusters'];
  clusters: readonly NamedCluster[];
}) {
  if (scope === 'all') return <>all clusters</>;
  const names = scope.map((key) => clusters.find((each) => each.key === key)?.name ?? key);
  return <UntrustedText text={names.join(', ')} />;
}

type DisplayListProps = {
  clusters: readonly NamedCluster[];
  /** Shown if there is no active link. */
  empty: ReactNode;
};

const COLUMNS = [
  { head: 'Name' },
  { head: 'Clusters' },
  { head: 'Created' },
  { head: 'Status' },
  { head: 'Actions', width: 'w-28', isAction: true },
];

/** Lists and revokes display links. Revoked links are collapsed below the active ones. */
export function DisplayList({ clusters, empty }: DisplayListProps) {
  const nowMs = useNow('live');
  const { data: displays, error } = useQuery(displaysQuery());
  const [revoking, setRevoking] = useState<Display | null>(null);
  const active = displays?.filter(({ revokedAtMs }) => revokedAtMs === null) ?? [];
  const revoked = displays?.filter(({ revokedAtMs }) => revokedAtMs !== null) ?? [];
  const rowOf = (display: Display) => ({
    key: display.id,
    cells: [
      <UntrustedText key="name" text={display.name} />,
      <ClusterScope key="clusters" scope={display.clusters} clusters={clusters} />,
      <span key="created">
        <RelativeTime atMs={display.madeAtMs} nowMs={nowMs} />
        <UntrustedText prefix=" by " text={display.madeBy} />
      </span>,
      display.revokedAtMs === null ? (
        <LastSeen key="status" atMs={display.lastSeenAtMs} nowMs={nowMs} />
      ) : (
        <span key="status">
          revoked <RelativeTime atMs={display.revokedAtMs} nowMs={nowMs} />
        </span>
      ),
      display.revokedAtMs === null ? (
        <Button
          key="revoke"
          look="small"
          aria-label={`Revoke ${display.name}`}
          onClick={() => setRevoking(display)}
        >
          Revoke
        </Button>
      ) : null,
    ],
  });
  return (
    <>
      <Failure of={error} className="px-5 py-3" />
      {active.length > 0 && <StackedTable label="Display links" columns={COLUMNS} rows={active.map(rowOf)} />}
      {displays !== undefined && active.length === 0 && empty}
      {revoked.length > 0 && (
        <details className="border-t border-line text-soft">
          <summary className="cursor-pointer px-5 py-2">Revoked: {revoked.length}</summary>
          <StackedTable label="Revoked display links" columns={COLUMNS} rows={revoked.map(rowOf)} />
        </details>
      )}
      {revoking !== null && (
        <RevokeDialog of={revoking} revoke={revokeDisplay()} onClose={() => setRevoking(null)}>
          Screens that use this link lose access immediately and will need a new link. This cannot be undone.
        </RevokeDialog>
      )}
    </>
  );
}

/** The time of the last use is stored once a minute. The rest is a margin for the refresh of the list. */
const LAST_USE_RESOLUTION_MS = 90_000;

export const LastUse = ({ atMs, nowMs }: { atMs: number; nowMs: number }) =>
  nowMs - atMs < LAST_USE_RESOLUTION_MS ? 'just now' : <RelativeTime atMs={atMs} nowMs={nowMs} />;

function LastSeen({ atMs, nowMs }: { atMs: number | null; nowMs: number }) {
  if (atMs === null) return <>never opened</>;
  return (
    <>
      last seen <LastUse atMs={atMs} nowMs={nowMs} />
    </>
  );
}
