import { useQuery } from '@tanstack/react-query';
import { productName } from '~domain/members/member-status.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import type { ClusterIdentity, ClusterSnapshot } from '~wire/snapshot.ts';
import { thresholdsQuery } from '#web/core/api/cluster-details.ts';
import { Fact, FactList, TextFact } from '#web/core/components/FactList.tsx';
import { AssumedHealing } from '#web/core/components/slots.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { describeVersions } from '#web/lib/status/member-version.ts';
import { formatFull } from '#web/lib/time/instant.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Modal } from '#web/ui/Modal.tsx';
import { CertificateFact } from './CertificateFact.tsx';
import {
  describeHealing,
  describeLeader,
  describeOfflineThreshold,
  describeResponder,
} from './cluster-facts.ts';
import { MemberConfig } from './MemberConfig.tsx';

type ClusterDetailsProps = { snapshot: ClusterSnapshot; nowMs: number; onClose(): void };

/** The cluster object of the API, and the other facts that belong to no single member. */
export function ClusterDetails({ snapshot, nowMs, onClose }: ClusterDetailsProps) {
  const at = useAt();
  const zone = useZone();
  const { cluster, members } = snapshot;
  const standalone = members.length === 0 ? cluster.clustered === false : isStandalone(snapshot);
  const { Cluster } = termsOf(standalone);
  const reported = cluster.product && `${productName(cluster)} ${cluster.serverVersion ?? ''}`;
  return (
    <Modal label={`${Cluster} details`} onClose={onClose}>
      <div
        data-modal="wide"
        role="group"
        aria-label={`${Cluster} facts`}
        tabIndex={0}
        className="overflow-y-auto wrap-anywhere -outline-offset-2"
      >
        <FactList>
          {/* The dialog covers the banner that names the selected time. */}
          {at !== 'live' && <TextFact label="As of" text={formatFull(at, zone)} />}
          <TextFact label="Version" text={describeVersions(snapshot, members) ?? reported} />
          {standalone ? (
            <TextFact label="Type" text="Standalone server" />
          ) : (
            <TextFact label="Clustering" text={cluster.clustered === null ? null : 'Enabled'} />
          )}
          {!standalone && <TextFact label="Reported by" text={describeResponder(snapshot, nowMs)} />}
          {!standalone && <TextFact label="Leader" text={describeLeader(snapshot, nowMs)} />}
          <CertificateFact label={`${Cluster} certificate`} snapshot={snapshot} nowMs={nowMs} />
          {!standalone && <ThresholdFacts cluster={cluster} />}
        </FactList>
        {!standalone && <MemberConfig cluster={cluster} nowMs={nowMs} />}
      </div>
    </Modal>
  );
}

const OptionHint = ({ option }: { option: string }) => (
  <p className="text-sm text-faint">
    If the server’s setting differs, set Rollcall’s{' '}
    <DocLink page="configuration#clusters">{option} option</DocLink>.
  </p>
);

function ThresholdFacts({ cluster }: { cluster: ClusterIdentity }) {
  const { data, error } = useQuery(thresholdsQuery(cluster.key, useAt()));
  const thresholds = error === null ? data : undefined;
  const missing = error === null ? 'Loading…' : `Failed to load: ${error.message}`;
  const healing = thresholds ? describeHealing(thresholds, cluster) : missing;
  return (
    <>
      <Fact label="Offline threshold">
        {thresholds ? describeOfflineThreshold(thresholds, cluster) : missing}
        {thresholds?.offlineThresholdMs === null && <OptionHint option="offlineThreshold" />}
      </Fact>
      <Fact label="Healing">
        {healing ?? (
          <>
            <AssumedHealing cluster={cluster.key} />
            <OptionHint option="healing" />
          </>
        )}
      </Fact>
    </>
  );
}
