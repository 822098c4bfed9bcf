import { lazy, Suspense, useState } from 'react';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { expiryWarning, describeGrant } from '../../lib/certificate-labels.ts';
import { Button } from '../../ui/Button.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';

const CertificatesDialog = lazy(async () => ({
  default: (await import('./CertificatesDialog.tsx')).CertificatesDialog,
}));

/** Summarizes certificate permissions and expiry. Clicking opens the details. */
export function Certificates({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const [open, setOpen] = useState(false);
  const { certificates, trust } = snapshot;
  const grant = describeGrant(trust.grant, snapshot.cluster.allowWriteAccess);
  const clientExpiry = expiryWarning(certificates.clientNotAfterMs, nowMs);
  const serverExpiry = expiryWarning(certificates.serverNotAfterMs, nowMs);
  const expiry = clientExpiry ?? (serverExpiry === null ? null : `cluster certificate ${serverExpiry}`);
  return (
    <div className="flex min-w-0 flex-col">
      <dt className="text-sm text-faint">Rollcall’s certificate</dt>
      <dd className="flex min-h-6 flex-wrap items-center gap-x-2.5 font-medium">
        <Button
          look="ghost"
          aria-haspopup="dialog"
          title="View permissions and expiry date"
          onClick={() => setOpen(true)}
          className="-mx-1.5 text-left underline decoration-edge underline-offset-3"
        >
          <span className="sr-only">Rollcall’s certificate: </span>
          {(grant.needsAttention || expiry !== null) && <StatusShape shape="attention" className="size-3" />}
          <UntrustedText
            text={expiry === null ? grant.label : `${grant.label}, ${expiry}`}
            className="min-w-0"
          />
        </Button>
        {open && (
          <Suspense>
            <CertificatesDialog snapshot={snapshot} nowMs={nowMs} onClose={() => setOpen(false)} />
          </Suspense>
        )}
      </dd>
    </div>
  );
}
