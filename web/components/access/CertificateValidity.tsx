import { expiryWarning } from '../../lib/access/certificate-labels.ts';
import { Timestamp } from '../time/Timestamp.tsx';
import { StatusShape } from '../StatusShape.tsx';

/** A certificate's expiry date, with a warning if it is near or has passed. */
export function CertificateValidity({ notAfterMs, nowMs }: { notAfterMs: number | null; nowMs: number }) {
  const warning = expiryWarning(notAfterMs, nowMs);
  if (notAfterMs === null) return <p className="text-soft">Expiry date unknown.</p>;
  return (
    <p className="flex items-baseline gap-2">
      {warning !== null && <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />}
      <span>
        Valid until <Timestamp atMs={notAfterMs} nowMs={nowMs} />
        {warning !== null && ` (${warning})`}
      </span>
    </p>
  );
}
