import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { shellQuote } from '~domain/text/shell.ts';
import type { Grant } from '~wire/grant.ts';
import type { ClusterSettings } from '~wire/settings.ts';
import { useInvocation } from '#web/core/api/installation.ts';
import { clusterQuery } from '#web/core/api/queries.ts';
import { StackedTable } from '#web/core/components/StackedTable.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { accessAdvice } from '#web/lib/access/access-notice.ts';
import { expiryWarning, describeGrant } from '#web/lib/access/certificate-labels.ts';
import { type GrantServer, explainGrant } from '#web/lib/access/explain-grant.ts';
import { readOnlyCertificateSteps } from '#web/lib/access/read-only-certificate.ts';
import { formatDay, formatFull } from '#web/lib/time/instant.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { ActionsRights } from './ActionsRights.tsx';
import { Fingerprint, Note, StatusLine } from './parts.tsx';
import type { SectionProps } from './sections.ts';
import { StepsButton } from './StepsButton.tsx';

const COLUMNS = [
  { head: 'Certificate', width: 'w-52 max-xl:w-32' },
  { head: 'Rights' },
  { head: 'Fingerprint', width: 'w-44' },
  { head: 'Expires', width: 'w-36' },
];

/** The stream does not update the cluster on this page. */
const ACCESS_REFRESH_MS = 10_000;

type Certificate = { fingerprint: string; notAfterMs: number | null };

/** Lists the certificates of a cluster. One that is missing or too powerful comes with the commands to fix it. */
export function CertificateTable({
  cluster,
  settings,
  configOption,
  nowMs,
}: SectionProps & { cluster: ClusterSettings }) {
  const { name, from, product, grant, actions, metricsFingerprint, metricsNotAfterMs = null } = cluster;
  const rollcall = useInvocation();
  const quotedName = shellQuote(name);
  const enroll = (options: string): string | null =>
    quotedName === null || configOption === null
      ? null
      : `${rollcall} enroll ${options} --name ${quotedName}${configOption}`;
  const { data: view } = useQuery({ ...clusterQuery(cluster.key), refetchInterval: ACCESS_REFRESH_MS });
  const advice = view && accessAdvice(view.snapshot, rollcall);
  const renewal = (options: string): ReactNode =>
    from === 'file' && (
      <StepsButton
        label="Renew"
        page="enrollment#renew-the-client-certificate"
        steps={[
          {
            description: 'Run this on the Rollcall host',
            command:
              quotedName === null || configOption === null
                ? null
                : `${rollcall} enroll ${options} ${quotedName}${configOption}`,
          },
        ]}
      />
    );
  const row = (
    title: string,
    certificate: Certificate | undefined,
    rights: ReactNode,
    renew?: ReactNode,
  ) => ({
    key: title,
    cells: [
      title,
      <div key="rights" className="flex flex-col items-start gap-1.5">
        {rights}
      </div>,
      certificate && (
        <Fingerprint
          key="fingerprint"
          value={certificate.fingerprint}
          of={`the ${title.toLowerCase()} certificate of ${name}`}
        />
      ),
      certificate && (
        <div key="expiry" className="flex flex-col items-start gap-1.5">
          <Expiry notAfterMs={certificate.notAfterMs} nowMs={nowMs} />
          {renew}
        </div>
      ),
    ],
  });

  const monitoringRights = (
    <>
      {grant === null ? (
        <StatusLine shape="unknown">The server has not reported the rights.</StatusLine>
      ) : (
        <GrantNote grant={grant} server={cluster} />
      )}
      {advice && <p className="text-soft">{advice.text}</p>}
      {advice && advice.steps.length > 0 && (
        <StepsButton label="Get read access" steps={advice.steps} page="enrollment#which-token" />
      )}
      {grant?.kind === 'unrestricted' && cluster.allowWriteAccess !== true && from !== 'demo' && (
        <StepsButton
          label="Replace with a read-only certificate"
          steps={readOnlyCertificateSteps(cluster, configOption, rollcall)}
          page="enrollment#renew-the-client-certificate"
        />
      )}
    </>
  );
  const actionsOffer = (
    <>
      <p className="text-soft">Not configured. Operators cannot make changes from Rollcall.</p>
      {from === 'file' ? (
        <StepsButton
          label="Enable actions"
          page="actions#enable-actions"
          steps={[
            {
              description: '1. On a cluster member, create a token with full access',
              command:
                product === 'incus'
                  ? 'incus config trust add rollcall-actions'
                  : 'lxc config trust add --name rollcall-actions',
            },
            { description: '2. Run this on the Rollcall host', command: enroll('--actions TOKEN') },
          ]}
        />
      ) : (
        <DocLink page="actions#enable-actions">How to enable actions</DocLink>
      )}
    </>
  );
  const needsMetrics = from === 'file' && grant?.kind === 'restricted' && grant.scriptlet !== true;
  const metricsOffer = (
    <>
      <p className="text-soft">
        Not configured.{needsMetrics && ' It would add the CPU and memory of running instances.'}
      </p>
      {needsMetrics && (
        <StepsButton
          label="Add a metrics certificate"
          page="enrollment#metrics-certificate"
          steps={[
            {
              description:
                'Run this on the Rollcall host. It prints the commands to paste on a cluster member',
              command: enroll('--metrics'),
            },
          ]}
        />
      )}
    </>
  );

  return (
    <StackedTable
      label={`Certificates of ${name}`}
      columns={COLUMNS}
      rows={[
        row(
          'Monitoring',
          { fingerprint: cluster.clientFingerprint, notAfterMs: cluster.clientNotAfterMs },
          monitoringRights,
          renewal('--renew'),
        ),
        row(
          'Actions',
          actions,
          actions === undefined ? (
            actionsOffer
          ) : (
            <ActionsRights actions={actions} hasLogin={settings.access.logIn !== null} nowMs={nowMs} />
          ),
        ),
        metricsFingerprint === undefined
          ? row('Metrics', undefined, metricsOffer)
          : row(
              'Metrics',
              { fingerprint: metricsFingerprint, notAfterMs: metricsNotAfterMs },
              <p className="text-soft">Used only to read the CPU and memory of running instances.</p>,
              renewal('--metrics --renew'),
            ),
        row(
          'Server',
          { fingerprint: cluster.pin, notAfterMs: cluster.serverNotAfterMs },
          <p className="text-soft">
            The server’s own certificate, which Rollcall has pinned. Rollcall checks its fingerprint, not its
            expiry date.
          </p>,
        ),
      ]}
    />
  );
}

function Expiry({ notAfterMs, nowMs }: { notAfterMs: number | null; nowMs: number }) {
  const zone = useZone();
  if (notAfterMs === null) return <Note>unknown</Note>;
  const warning = expiryWarning(notAfterMs, nowMs);
  return (
    <>
      <time dateTime={new Date(notAfterMs).toISOString()} title={formatFull(notAfterMs, zone)}>
        {formatDay(notAfterMs, zone, nowMs) ?? 'today'}
      </time>
      {warning !== null && <StatusLine shape="attention">{warning}</StatusLine>}
    </>
  );
}

/** Describes the permissions of Rollcall's certificate, with a warning icon if they need attention. */
function GrantNote({ grant, server }: { grant: Grant | null; server: GrantServer }) {
  const { label, needsAttention } = describeGrant(grant, server.allowWriteAccess);
  const rollcall = useInvocation();
  return (
    <p className="flex items-baseline gap-2">
      {needsAttention && <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />}
      <span className="min-w-0 break-words">
        <UntrustedText text={label} className="font-medium" />.{' '}
        <span className="text-soft">{explainGrant(grant, server, rollcall)}</span>{' '}
        <DocLink page="enrollment#which-token">Compare permissions</DocLink>
      </span>
    </p>
  );
}
