import { useSearchParams } from 'react-router';
import { productName } from '~domain/members/member-status.ts';
import type { ClusterSettings } from '~wire/settings.ts';
import { useInstallation } from '#web/core/api/installation.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Badge } from '#web/ui/Badge.tsx';
import { ButtonLink } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { CertificateTable } from './CertificateTable.tsx';
import { concernsOf } from './concerns.ts';
import { NameList } from './NameList.tsx';
import { Setting, SettingList } from './parts.tsx';
import type { SectionProps } from './sections.ts';

const SOURCE_LABELS = {
  file: 'in the configuration file',
  environment: 'in the environment (LXD_*)',
  demo: 'not configured: simulated, with new certificates at each startup',
} as const;

/** Shows the certificates and endpoints of one cluster, next to a list of the others. */
export function ClustersSection(props: SectionProps) {
  const { clusters } = props.settings;
  const [params] = useSearchParams();
  const paths = usePaths();
  const { canAddCluster } = useInstallation();
  const selected = clusters.find(({ key }) => key === params.get('cluster')) ?? clusters[0];
  const add = canAddCluster ? (
    <ButtonLink look="primary" to={paths.enroll}>
      Add a cluster
    </ButtonLink>
  ) : (
    <DocLink page="enrollment">How to add a cluster</DocLink>
  );
  return (
    <Panel title="Clusters" count={formatCount(clusters.length)} tools={<div className="ml-auto">{add}</div>}>
      {selected === undefined ? (
        <EmptyState title="No clusters" action={<DocLink page="access#roles">About roles</DocLink>}>
          None of the clusters that you can access is configured.
        </EmptyState>
      ) : (
        <div className="flex max-xl:flex-col">
          {clusters.length > 1 && <ClusterList settings={props.settings} selected={selected.key} />}
          <Cluster key={selected.key} cluster={selected} {...props} />
        </div>
      )}
    </Panel>
  );
}

function ClusterList({ settings, selected }: Pick<SectionProps, 'settings'> & { selected: string }) {
  const paths = usePaths();
  const concerns = concernsOf(settings);
  return (
    <nav
      aria-label="Configured clusters"
      className="relative flex max-h-40 shrink-0 flex-wrap gap-0.5 overflow-y-auto border-line p-2 max-xl:border-b xl:max-h-[34rem] xl:w-48 xl:flex-col xl:flex-nowrap xl:border-r"
    >
      {settings.clusters.map(({ key, name }) => {
        const concern = concerns.find(({ clusters }) => clusters.includes(key));
        return (
          <ButtonLink
            key={key}
            look="menu"
            to={paths.settings('clusters', key)}
            preventScrollReset
            aria-current={key === selected ? 'true' : undefined}
            className="max-w-full justify-between aria-[current]:bg-hover max-xl:w-auto"
          >
            <UntrustedText text={name} className="min-w-0 wrap-anywhere" />
            {concern !== undefined && (
              <>
                <StatusShape shape={concern.shape} className="size-3.5 shrink-0" />
                <span className="sr-only">needs review</span>
              </>
            )}
          </ButtonLink>
        );
      })}
    </nav>
  );
}

function Cluster({ cluster, ...props }: SectionProps & { cluster: ClusterSettings }) {
  const { key, name, from, product, serverVersion, endpoints } = cluster;
  const paths = usePaths();
  return (
    <section aria-label={name} className="min-w-0 flex-1">
      <div className="flex flex-wrap items-center gap-x-3 px-5 py-3">
        <h3 className="text-lg font-semibold wrap-anywhere">
          <TextLink to={paths.cluster(key)} look="name">
            <UntrustedText text={name} />
          </TextLink>
        </h3>
        {product !== null && (
          <Badge>
            {productName({ product })} <UntrustedText text={serverVersion} className="max-w-40 truncate" />
          </Badge>
        )}
        <p className="text-sm wrap-anywhere text-soft md:ml-auto">
          {from !== 'demo' && 'Defined '}
          {SOURCE_LABELS[from]}
          {key !== name && <UntrustedText prefix=", with the key " text={key} className="font-mono" />}
        </p>
      </div>
      <div className="border-y border-line">
        <CertificateTable cluster={cluster} {...props} />
      </div>
      <SettingList>
        <Setting label="Endpoints">
          <NameList names={endpoints} label={`Endpoints of ${name}`} mono />
        </Setting>
      </SettingList>
    </section>
  );
}
