import type { ClusterSummary } from '~wire/api.ts';
import { labelsOf } from '#web/core/pages/fleet/labels.ts';
import type { FleetFilter } from '#web/core/url/fleet.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { Select } from '#web/ui/Field.tsx';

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

type FilterSelectProps = {
  label: string;
  value: string;
  /** Label of the first option, which clears the filter. */
  all: string;
  options: readonly (readonly [value: string, words: string])[];
  onChange(value: string): void;
};

function FilterSelect({ label, value, all, options, onChange }: FilterSelectProps) {
  // The URL may contain a value that no longer exists. Add an option for it so that the user can clear it.
  const isKnown = value === '' || options.some(([each]) => each === value);
  return (
    <Select
      compact
      aria-label={label}
      value={value}
      onChange={({ target }) => onChange(target.value)}
      className="sm:max-w-52"
    >
      <option value="">{all}</option>
      {!isKnown && <option value={value}>{value}</option>}
      {options.map(([each, words]) => (
        <option key={each} value={each}>
          {words}
        </option>
      ))}
    </Select>
  );
}
