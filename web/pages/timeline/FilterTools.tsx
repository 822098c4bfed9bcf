import { TextFilter } from '../../components/TextFilter.tsx';
import { Button } from '../../ui/Button.tsx';
import { Icon } from '../../ui/Icon.tsx';
import {
  TIMELINE_KINDS,
  type TimelineFilter,
  type TimelineKind,
  toggleKind,
  includesKind,
} from '../../url/timeline-filter.ts';

const KIND_LABELS: Readonly<Record<TimelineKind, string>> = {
  status: 'Status in LXD or Incus',
  answers: 'Reachability',
  verdict: 'Cluster status',
  leader: 'Database leader',
  members: 'Members joining and leaving',
  roles: 'Roles',
  config: 'Configuration and versions',
  events: 'Events',
  operations: 'Operations',
  warnings: 'Warnings',
  alerts: 'Alerts',
};

type FilterToolsProps = {
  filter: TimelineFilter;
  onChange(change: (current: TimelineFilter) => TimelineFilter): void;
};

export function FilterTools({ filter, onChange }: FilterToolsProps) {
  const { kinds } = filter;
  return (
    <div role="group" aria-label="Filter" className="flex min-w-0 flex-wrap items-center gap-2">
      <TextFilter
        label="Filter by member"
        placeholder="Member"
        text={filter.member}
        onChange={(member) => onChange((current) => ({ ...current, member }))}
      />
      <TextFilter
        label="Search events"
        placeholder="Search events"
        shortcut={false}
        text={filter.text}
        onChange={(text) => onChange((current) => ({ ...current, text }))}
      />
      <div>
        <Button look="tool" popoverTarget="timeline-kinds">
          <Icon name="columns" className="size-3.5" />
          {kinds.length === 0 ? 'All types' : `${kinds.length} of ${TIMELINE_KINDS.length} types`}
        </Button>
        <fieldset id="timeline-kinds" popover="auto" className="popover-menu">
          <legend className="sr-only">Event types</legend>
          {TIMELINE_KINDS.map((kind) => (
            <label key={kind} className="flex items-center gap-2.5 rounded-sm px-2.5 py-1 hover:bg-hover">
              <input
                type="checkbox"
                checked={includesKind(filter, kind)}
                onChange={() => onChange((current) => toggleKind(current, kind))}
                className="accent-accent"
              />
              {KIND_LABELS[kind]}
            </label>
          ))}
          <Button
            look="link"
            onClick={() => onChange((current) => ({ ...current, kinds: [] }))}
            className="mt-1 w-full border-t border-line px-2.5 pt-2 pb-1 text-left"
          >
            All types{' '}
          </Button>
        </fieldset>
      </div>
    </div>
  );
}
