import type { ClusterSummary } from '~wire/api.ts';
import { labelsOf } from '#web/core/pages/fleet/labels.ts';
import type { FleetFilter } from '#web/core/url/fleet.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { FilterSelect } from '#web/ui/FilterSelect.tsx';

/** Most severe first. */
const LEVELS = ['critical', 'unknown', 'degraded', 'ok'] as const;

type FleetFilterToolsProps = {
  clusters: readonly ClusterSummary[];
  filter: FleetFilter;
  onChange(filter: FleetFilter): void;
};

export function FleetFilterTools({ clusters, filter, onChange }: FleetFilterToolsProps) {
  const labels = labelsOf(clusters);
  return (
    <div role="group" aria-label="Filter" className="ml-auto flex min-w-0 flex-wrap items-center gap-2">
      <FilterSelect
        label="Changes"
        value={filter.level}
        all="All changes"
        options={LEVELS.map((level) => [level, `Status changed to ${LEVEL_STYLES[level].label}`])}
        onChange={(value) => onChange({ ...filter, level: LEVELS.find((level) => level === value) ?? '' })}
      />
      <FilterSelect
        label="Cluster"
        value={filter.cluster}
        all="All clusters"
        options={clusters
          .toSorted((a, b) => compareNatural(a.name, b.name))
          .map(({ key, name }) => [key, name])}
        onChange={(cluster) => onChange({ ...filter, cluster })}
      />
      {(labels.length > 0 || filter.label !== '') && (
        <FilterSelect
          label="Label"
          value={filter.label}
          all="All labels"
          options={labels.map((label) => [label, label.replace(':', ': ')])}
          onChange={(label) => onChange({ ...filter, label })}
        />
      )}
    </div>
  );
}
