import { formatCount } from '~domain/text/quantities.ts';
import { ACTIVITY_KINDS } from '~wire/activity-kinds.ts';
import type { ActivityKind, ActivityResponse } from '~wire/activity.ts';
import { KIND_LABELS } from '#web/core/components/activity/kind-labels.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { TextFilter } from '#web/core/components/TextFilter.tsx';
import type { ActivityFilter } from '#web/core/url/activity.ts';
import { Button } from '#web/ui/Button.tsx';
import { FilterSelect } from '#web/ui/FilterSelect.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type ActivityFiltersProps = {
  filter: ActivityFilter;
  onChange(filter: ActivityFilter): void;
  found: ActivityResponse | undefined;
  clusters: readonly { key: string; name: string }[];
};

const asOptions = (names: readonly string[] = []): [string, string][] => names.map((name) => [name, name]);

export function ActivityFilters({ filter, onChange, found, clusters }: ActivityFiltersProps) {
  const selects = [
    { name: 'by', label: 'Person', all: 'Anyone', options: asOptions(found?.people) },
    {
      name: 'cluster',
      label: 'Cluster',
      all: 'All clusters',
      options: clusters.map(({ key, name }): [string, string] => [key, name]),
    },
    { name: 'project', label: 'Project', all: 'All projects', options: asOptions(found?.projects) },
    { name: 'member', label: 'Member', all: 'All members', options: asOptions(found?.members) },
  ] as const;
  const removable = [
    { name: 'instance', text: `Instance ${filter.instance}` },
    { name: 'except', text: 'Without what the digest named' },
  ] as const;
  const toggle = (kind: ActivityKind): void =>
    onChange({
      ...filter,
      kinds: ACTIVITY_KINDS.filter((each) => filter.kinds.includes(each) !== (each === kind)),
    });
  return (
    <div
      role="group"
      aria-label="Filter"
      className="flex flex-wrap items-center gap-2 border-b border-line px-5 py-2.5"
    >
      <TextFilter
        label="Search activity"
        placeholder="Search"
        text={filter.text}
        onChange={(text) => onChange({ ...filter, text })}
      />
      {selects
        .filter(({ name, options }) => name === 'by' || filter[name] !== '' || options.length > 1)
        .map(({ name, ...select }) => (
          <FilterSelect
            key={name}
            {...select}
            value={filter[name]}
            onChange={(value) => onChange({ ...filter, [name]: value })}
          />
        ))}
      {removable
        .filter(({ name }) => filter[name] !== '')
        .map(({ name, text }) => (
          <Button key={name} look="tool" aria-pressed onClick={() => onChange({ ...filter, [name]: '' })}>
            <UntrustedText text={text} className="one-line max-w-64" />
            <Icon name="close" className="size-3" />
          </Button>
        ))}
      <div
        role="group"
        aria-label="Filter by kind"
        className="flex basis-full flex-wrap items-center gap-1.5"
      >
        {ACTIVITY_KINDS.filter((kind) => kind !== 'routine' || filter.kinds.includes(kind)).map((kind) => (
          <Button
            key={kind}
            look="tool"
            aria-pressed={filter.kinds.includes(kind)}
            onClick={() => toggle(kind)}
          >
            {kind === 'failed' && (
              <StatusShape shape="offline" past={!found?.counts.failed} className="size-3" />
            )}
            {KIND_LABELS[kind]}{' '}
            <span className="min-w-[1ch] text-faint">{found && formatCount(found.counts[kind] ?? 0)}</span>
          </Button>
        ))}
      </div>
    </div>
  );
}
