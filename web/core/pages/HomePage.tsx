import { worstLook } from '~domain/verdict/look.ts';
import { describeSite } from '#web/lib/status/clusters-sentence.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Select } from '#web/ui/Field.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { useInstallation } from '../api/installation.ts';
import { CommandLine } from '../components/CommandLine.tsx';
import { useLevelIcon } from '../components/frame/useLevelIcon.ts';
import { NoHistory } from '../components/moment/NoHistory.tsx';
import { Digest } from '../components/slots.tsx';
import { useAt } from '../url/at.tsx';
import { useGrouping } from '../url/fleet.ts';
import { usePaths } from '../url/paths.ts';
import { ClusterGroups } from './fleet/ClusterGroups.tsx';
import { labelNames } from './fleet/labels.ts';
import { SiteBand } from './fleet/SiteBand.tsx';
import { useClusters } from './fleet/useClusters.ts';

/** States the first problem of the site, and lists its clusters and standalone servers in the order of attention. */
export function HomePage() {
  const at = useAt();
  const { clusters, proxyLost, nowMs } = useClusters(at);
  const [requestedLabel, setGrouping] = useGrouping();
  const labels = labelNames(clusters);
  const label = labels.includes(requestedLabel) ? requestedLabel : '';
  const worst = worstLook(clusters);
  const levelStyle = LEVEL_STYLES[worst ?? 'unknown'];
  usePageTitle(...(worst === undefined ? [] : [`${levelStyle.glyph} ${levelStyle.label}`]), 'Clusters');
  useLevelIcon(worst ?? 'ok');

  if (worst === undefined) return <NoClusters />;
  if (clusters.every(({ firstRecordMs }) => firstRecordMs !== undefined)) {
    const startsMs = clusters.flatMap(({ firstRecordMs }) => firstRecordMs ?? []);
    return <NoHistory firstMs={startsMs.length === 0 ? null : Math.min(...startsMs)} cluster="this site" />;
  }
  return (
    <main className="flex flex-col gap-3 px-3 py-3 md:px-6 md:py-4">
      <SiteBand clusters={clusters} look={worst} proxyLost={proxyLost} nowMs={nowMs} />
      <div className="flex flex-wrap items-center gap-x-6 gap-y-2">
        <p className="min-w-0 flex-1 basis-72 text-soft">{describeSite(clusters)}</p>
        <Button data-shortcut="palette" className="whitespace-nowrap max-sm:flex-1">
          <Icon name="search" className="size-3.5" />
          Find a server or instance
        </Button>
        {labels.length > 0 && (
          <label className="flex items-center gap-2 text-sm text-soft">
            Group by
            <Select
              value={label}
              onChange={({ target }) => setGrouping(target.value)}
              className="w-36 text-base text-ink"
            >
              <option value="">None</option>
              {labels.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </Select>
          </label>
        )}
      </div>
      <ClusterGroups clusters={clusters} label={label} proxyLost={proxyLost} />
      <Digest
        nameOf={(cluster) => clusters.find(({ key }) => key === cluster)?.name ?? cluster}
        incidents={clusters.map(({ incident }) => incident)}
        nowMs={nowMs}
      />
    </main>
  );
}

function NoClusters() {
  const paths = usePaths();
  const { canAddCluster, command } = useInstallation();
  return (
    <main className="mx-auto flex w-full max-w-[44rem] flex-col gap-4 px-5 py-16">
      <h1 className="text-verdict font-medium">No clusters yet</h1>
      <p className="text-lg text-soft">
        Rollcall connects to a cluster with a trust token.{' '}
        <DocLink page="enrollment">How to add a cluster</DocLink>
      </p>
      {canAddCluster ? (
        <ButtonLink look="primary" to={paths.enroll} className="self-start">
          Add a cluster
        </ButtonLink>
      ) : (
        <CommandLine description="Run on the Rollcall host" command={`${command} enroll TOKEN`} />
      )}
    </main>
  );
}
