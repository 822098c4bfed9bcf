import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { useInvocation } from '../../api/installation.ts';
import { CommandLine } from '../../components/CommandLine.tsx';
import { GrantNote } from '../../components/GrantNote.tsx';
import { CertificateValidity } from '../../components/CertificateValidity.tsx';
import { shellQuote } from '~domain/text/shell.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Modal } from '../../ui/Modal.tsx';
import { usePaths } from '../../url/paths.ts';

type CertificatesDialogProps = { snapshot: ClusterSnapshot; nowMs: number; onClose(): void };

/**
 * Shows the client certificate's permissions, the pinned cluster certificate, their expiry dates and how to
 * renew them.
 */
export function CertificatesDialog({ snapshot, nowMs, onClose }: CertificatesDialogProps) {
  const { cluster, certificates, trust } = snapshot;
  const { clientNotAfterMs, serverNotAfterMs, metricsNotAfterMs } = certificates;
  const paths = usePaths();
  const rollcall = useInvocation();
  const name = shellQuote(cluster.key);
  const renew = name === null ? null : `${rollcall} enroll --renew ${name}`;
  const update = `${cluster.product === 'incus' ? 'incus' : 'lxc'} cluster update-certificate`;
  return (
    <Modal label="Certificates" onClose={onClose}>
      <div className="flex min-h-0 flex-col gap-5 overflow-y-auto px-5 py-4">
        <Section title="Rollcall’s certificate">
          <GrantNote grant={trust.grant} server={cluster} />
          <CertificateValidity notAfterMs={clientNotAfterMs} nowMs={nowMs} />
          <CommandLine description="To renew it, run on the Rollcall host" command={renew} />
        </Section>
        {metricsNotAfterMs !== undefined && (
          <Section title="Rollcall’s metrics certificate">
            <CertificateValidity notAfterMs={metricsNotAfterMs} nowMs={nowMs} />
            <CommandLine
              description="To replace it, run on the Rollcall host"
              command={name === null ? null : `${rollcall} enroll --metrics --renew ${name}`}
            />
          </Section>
        )}
        <Section title="The cluster’s certificate (pinned)">
          {trust.pin === null ? (
            <p className="text-soft">No data for this time.</p>
          ) : (
            <p className="flex flex-wrap items-center gap-x-3 gap-y-1">
              <span className="min-w-0 font-mono text-sm break-all">{trust.pin}</span>
              <CopyButton text={trust.pin} label="Copy fingerprint" />
            </p>
          )}
          <CertificateValidity notAfterMs={serverNotAfterMs} nowMs={nowMs} />
          <p className="text-sm text-soft">
            Rollcall checks this fingerprint (SHA-256), not the expiry date. If{' '}
            <code className="font-mono">{update}</code> changes it, the overview shows how to accept the new
            one.
          </p>
        </Section>
        <p className="text-sm">
          <Link to={paths.settings} className="text-accent underline underline-offset-3">
            Settings
          </Link>
          <span className="text-soft">: all clusters, access and history (for operators)</span>
        </p>
      </div>
    </Modal>
  );
}

function Section({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section aria-label={title} className="flex flex-col gap-2">
      <h3 className="text-sm text-faint">{title}</h3>
      {children}
    </section>
  );
}
