import { Link } from 'react-router';
import type { ClusterSettings } from '~wire/settings.ts';
import { shortFingerprint } from '~domain/trust.ts';
import { productName } from '~domain/member-status.ts';
import { CommandLine } from '../../components/CommandLine.tsx';
import { Fact, FactList } from '../../components/FactList.tsx';
import { GrantNote } from '../../components/GrantNote.tsx';
import { CertificateValidity } from '../../components/CertificateValidity.tsx';
import { readOnlyCertificateSteps } from '../../lib/read-only-certificate.ts';
import { formatCount } from '../../lib/units.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { usePaths } from '../../url/paths.ts';
import { NameList } from './NameList.tsx';

type ClustersPanelProps = {
  clusters: readonly ClusterSettings[];
  /** The `--config` argument to append to commands. Null if the path cannot be safely quoted for a shell. */
  configOption: string | null;
  nowMs: number;
};

const SOURCE_LABELS = {
  file: 'in the configuration file',
  environment: 'in the environment (LXD_*)',
  demo: 'not configured: simulated',
} as const;

/** Shows each cluster's endpoints, certificates and permissions. */
export function ClustersPanel({ clusters, configOption, nowMs }: ClustersPanelProps) {
  return (
    <Panel title="Clusters" count={formatCount(clusters.length)}>
      <ul className={`grid ${clusters.length > 1 ? 'xl:grid-cols-2' : ''}`}>
        {clusters.map((cluster) => (
          <li key={cluster.key} className="min-w-0 border-b border-line last:border-b-0">
            <Cluster cluster={cluster} configOption={configOption} nowMs={nowMs} />
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function Cluster({
  cluster,
  configOption,
  nowMs,
}: Omit<ClustersPanelProps, 'clusters'> & { cluster: ClusterSettings }) {
  const { key, name, from, product, endpoints, pin, grant, clientNotAfterMs, serverNotAfterMs } = cluster;
  const paths = usePaths();
  return (
    <section aria-label={name}>
      <h3 className="px-5 pt-3 font-semibold break-words">
        <Link to={paths.cluster(key)} className="hover:text-accent hover:underline">
          <UntrustedText text={name} />
        </Link>
        {product !== null && <span className="font-normal text-faint"> {productName({ product })}</span>}
      </h3>
      <FactList>
        {key !== name && (
          <Fact label="Key">
            <UntrustedText text={key} />
          </Fact>
        )}
        <Fact label="Configured">{SOURCE_LABELS[from]}</Fact>
        <Fact label="Endpoints">
          <NameList names={endpoints} label={`Endpoints of ${name}`} mono />
        </Fact>
        <Fact label="Rollcall’s certificate">
          <GrantNote grant={grant} server={cluster} />
          {from === 'demo' ? (
            <p className="text-soft">Regenerated at each startup.</p>
          ) : (
            <CertificateValidity notAfterMs={clientNotAfterMs} nowMs={nowMs} />
          )}
          {grant?.kind === 'unrestricted' && cluster.allowWriteAccess !== true && from !== 'demo' && (
            <div className="mt-2 flex flex-col gap-2 border-l-2 border-line pl-3">
              {readOnlyCertificateSteps(cluster, configOption).map(({ description, command }) => (
                <CommandLine key={description} description={description} command={command} />
              ))}
            </div>
          )}
        </Fact>
        {cluster.metricsNotAfterMs !== undefined && (
          <Fact label="Metrics certificate">
            <CertificateValidity notAfterMs={cluster.metricsNotAfterMs} nowMs={nowMs} />
          </Fact>
        )}
        <Fact label="Cluster certificate">
          <p className="flex flex-wrap items-center gap-x-3 gap-y-1">
            <span className="sr-only">Pinned fingerprint (SHA-256): </span>
            <span className="font-mono text-sm" title={pin}>
              {shortFingerprint(pin)}…
            </span>
            <CopyButton text={pin} label={`Copy fingerprint of ${name}`} />
          </p>
          <CertificateValidity notAfterMs={serverNotAfterMs} nowMs={nowMs} />
        </Fact>
      </FactList>
    </section>
  );
}
