import { useState } from 'react';
import type { Display } from '~wire/display.ts';
import { useNow } from '../../../../api/live-context.tsx';
import { RelativeTime } from '../../../../components/RelativeTime.tsx';
import { Button } from '../../../../ui/Button.tsx';
import { UntrustedText } from '../../../../ui/UntrustedText.tsx';
import { revokeDisplay } from '../../../../api/displays.ts';
import { RevokeDialog } from '../../../../components/RevokeDialog.tsx';

type DisplayListProps = {
  displays: readonly Display[];
  /** Returns the display name for a cluster key. */
  nameOf(key: string): string;
};

/** Lists active display links, followed by revoked ones. */
export function DisplayList({ displays, nameOf }: DisplayListProps) {
  const [revoking, setRevoking] = useState<Display | null>(null);
  const active = displays.filter(({ revokedAtMs }) => revokedAtMs === null);
  const revoked = displays.filter(({ revokedAtMs }) => revokedAtMs !== null);
  const rows = (items: readonly Display[]) =>
    items.map((display) => (
      <DisplayRow key={display.id} display={display} nameOf={nameOf} onRevoke={() => setRevoking(display)} />
    ));
  return (
    <div className="flex flex-col gap-3">
      {displays.length === 0 && <p className="text-soft">No display links yet.</p>}
      {active.length > 0 && (
        <ul aria-label="Display links" className="border-t border-line">
          {rows(active)}
        </ul>
      )}
      {revoked.length > 0 && (
        <details>
          <summary className="cursor-pointer text-soft">Revoked: {revoked.length}</summary>
          <ul aria-label="Revoked display links" className="border-t border-line text-soft">
            {rows(revoked)}
          </ul>
        </details>
      )}
      {revoking !== null && (
        <RevokeDialog of={revoking} revoke={revokeDisplay()} onClose={() => setRevoking(null)}>
          Screens that use this link lose access immediately and will need a new link. This cannot be undone.
        </RevokeDialog>
      )}
    </div>
  );
}

type DisplayRowProps = { display: Display; nameOf(key: string): string; onRevoke(): void };

function DisplayRow({ display, nameOf, onRevoke }: DisplayRowProps) {
  const nowMs = useNow('live');
  const { name, clusters, madeAtMs, madeBy, lastSeenAtMs, revokedAtMs } = display;
  return (
    <li className="flex flex-wrap items-baseline gap-x-6 border-b border-line py-2">
      <UntrustedText text={name} className="min-w-0 flex-1 basis-64 font-semibold break-words" />
      <span className="min-w-0 flex-1 basis-64 break-words text-soft">
        {clusters === 'all' ? 'all clusters' : <UntrustedText text={clusters.map(nameOf).join(', ')} />}
      </span>
      <span className="flex-1 basis-64 text-soft">
        created <RelativeTime atMs={madeAtMs} nowMs={nowMs} />
        <UntrustedText prefix=" by " text={madeBy} />
      </span>
      <span className="flex-1 basis-64 text-soft">
        {revokedAtMs === null ? (
          <LastSeen atMs={lastSeenAtMs} nowMs={nowMs} />
        ) : (
          <>
            revoked <RelativeTime atMs={revokedAtMs} nowMs={nowMs} />
          </>
        )}
      </span>
      {revokedAtMs === null && (
        <Button look="small" aria-label={`Revoke ${name}`} onClick={onRevoke}>
          Revoke
        </Button>
      )}
    </li>
  );
}

/**
 * The last-seen time is stored once an hour, so it has no finer resolution. The extra 10 minutes are a
 * margin.
 */
const LAST_SEEN_RESOLUTION_MS = 70 * 60_000;

function LastSeen({ atMs, nowMs }: { atMs: number | null; nowMs: number }) {
  if (atMs === null) return <>never opened</>;
  if (nowMs - atMs < LAST_SEEN_RESOLUTION_MS) return <>seen in the last hour</>;
  return (
    <>
      last seen <RelativeTime atMs={atMs} nowMs={nowMs} />
    </>
  );
}
