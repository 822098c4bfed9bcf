import { useParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import { TextFilter } from '#web/core/components/TextFilter.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { LANE_CHOICES, type TimelineView } from '#web/features/review/url/period.ts';
import {
  TIMELINE_KINDS,
  type TimelineKind,
  toggleKind,
  includesKind,
} from '#web/features/review/url/timeline-filter.ts';
import { Button } from '#web/ui/Button.tsx';
import { Choice } from '#web/ui/Choice.tsx';
import { Checkbox } from '#web/ui/Field.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Popover } from '#web/ui/Popover.tsx';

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
  alerts: 'Incidents',
};

/** A standalone server has no such entries. */
const CLUSTER_KINDS: ReadonlySet<TimelineKind> = new Set(['leader', 'members', 'roles']);

export function FilterTools({ view }: { view: TimelineView }) {
  const { filter, setFilter: onChange } = view;
  const { kinds } = filter;
  const { cluster = '' } = useParams();
  const standalone = isStandalone(useDashboard(cluster, 'live').view.snapshot);
  const offered = TIMELINE_KINDS.filter((kind) => !standalone || !CLUSTER_KINDS.has(kind));
  const chosen = offered.filter((kind) => includesKind(filter, kind));
  return (
    <div
      role="group"
      aria-label="Filter"
      className="timeline-option flex min-w-0 flex-wrap items-center gap-2 *:[label]:flex-none sm:*:[label:has([type=search])]:w-44 max-sm:order-1"
    >
      <TextFilter
        label={standalone ? 'Filter by name' : 'Filter by member'}
        placeholder={standalone ? 'Name' : 'Member'}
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
      <div className="timeline-rare">
        <Button look="tool" popoverTarget="timeline-kinds">
          <Icon name="columns" className="size-3.5" />
          {kinds.length === 0 ? 'All types' : `${chosen.length} of ${offered.length} types`}
        </Button>
        <Popover id="timeline-kinds" label="Event types">
          {offered.map((kind) => (
            <Checkbox
              key={kind}
              checked={includesKind(filter, kind)}
              onChange={() => onChange((current) => toggleKind(current, kind))}
              className="rounded-sm px-2.5 py-1 hover:bg-hover"
            >
              {kind === 'verdict' && standalone ? 'Server status' : KIND_LABELS[kind]}
            </Checkbox>
          ))}
          <div className="mt-1 border-t border-line pt-1">
            <Button look="menu" onClick={() => onChange((current) => ({ ...current, kinds: [] }))}>
              Show all types
            </Button>
          </div>
        </Popover>
      </div>
      <Choice
        label={standalone ? 'Lanes to show' : 'Members to show'}
        options={LANE_CHOICES}
        labels={{ all: standalone ? 'All' : 'All members', changed: 'With problems' }}
        selected={view.lanes}
        onSelect={view.setLanes}
        className="timeline-rare"
      />
      <Checkbox
        checked={view.ticks === 'on'}
        onChange={({ target }) => view.setTicks(target.checked ? 'on' : 'off')}
        className="timeline-rare text-sm"
      >
        {standalone ? 'Event marks' : 'Events and leader changes'}
      </Checkbox>
    </div>
  );
}
