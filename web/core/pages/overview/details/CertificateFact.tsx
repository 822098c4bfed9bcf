import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { TextFact } from '#web/core/components/FactList.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { formatFull } from '#web/lib/time/instant.ts';

type CertificateFactProps = { label: string; snapshot: ClusterSnapshot; nowMs: number };

/** The expiry of the certificate that the cluster or server presents. */
export function CertificateFact({ label, snapshot, nowMs }: CertificateFactProps) {
  const zone = useZone();
  const atMs = snapshot.certificates.serverNotAfterMs;
  const text = atMs === null ? null : `${atMs > nowMs ? 'Expires' : 'Expired'} ${formatFull(atMs, zone)}`;
  return <TextFact label={label} text={text} />;
}
