import { formatCount } from '../lib/units.ts';
import { LEVEL_STYLES } from '../lib/levels.ts';
import { clustersSentence } from '../lib/clusters-sentence.ts';
import { Icon } from '../ui/Icon.tsx';
import { Prose } from '../ui/Prose.tsx';
import { useLevelIcon } from '../components/useLevelIcon.ts';
import { usePageTitle } from '../ui/usePageTitle.ts';
import { useAt } from '../url/at.tsx';
import { useGrouping } from '../url/fleet.ts';
import { ClusterGroups } from './fleet/ClusterGroups.tsx';
import { labelNames } from './fleet/labels.ts';
import { useClusters } from './fleet/useClusters.ts';

/** Lists all clusters, most severe status first. */
export function HomePage() {
  const { clusters, proxyLost, nowMs } = useClusters(useAt());
  const [requestedLabel, setGrouping] = useGrouping();
  const labels = labelNames(clusters);
  const label = labels.includes(requestedLabel) ? requestedLabel : '';
  const worst = clusters[0];
  const levelStyle = LEVEL_STYLES[worst?.level ?? 'unknown'];
  usePageTitle(...(worst === undefined ? [] : [`${levelStyle.glyph} ${levelStyle.label}`]), 'Clusters');
  useLevelIcon(worst?.level ?? 'ok');

  if (worst === undefined) {
    return (
      <Prose title="No clusters yet">
        <p>Add a cluster to rollcall.yaml. It appears here when you save the file.</p>
      </Prose>
    );
  }
  const members = clusters.reduce((sum, { memberCount }) => sum + memberCount, 0);
  return (
    <main className="flex flex-col gap-5 px-3 py-5 md:px-6 md:py-7">
      <header className="flex flex-wrap items-end gap-x-6 gap-y-3">
        <div className="min-w-0 flex-1 basis-72">
          <h1 className="text-verdict font-medium text-pretty">
            {clustersSentence(
              clusters.map(({ level }) => level),
              proxyLost,
            )}
          </h1>
          <p className="text-soft">
            {formatCount(clusters.length)} clusters, {formatCount(members)} members
          </p>
        </div>
        <button
          type="button"
          data-shortcut="palette"
          className="flex h-9 items-center gap-2 rounded-sm border border-control bg-surface px-3 text-faint hover:text-ink max-sm:w-full sm:w-72"
        >
          <Icon name="search" className="size-3.5" />
          Find a member or instance
        </button>
        {labels.length > 0 && (
          <label className="flex items-center gap-2 text-sm text-soft">
            Group by
            <select
              value={label}
              onChange={({ target }) => setGrouping(target.value)}
              className="h-9 max-w-40 rounded-sm border border-control bg-surface px-1.5 text-base text-ink"
            >
              <option value="">None</option>
              {labels.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
        )}
      </header>
      <ClusterGroups clusters={clusters} label={label} proxyLost={proxyLost} nowMs={nowMs} />
    </main>
  );
}
