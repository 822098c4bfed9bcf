import type { InstanceDowntime, MaintenanceReport } from '~wire/maintenance-run.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { INSTANCE_NAME_COLUMNS } from '#web/features/resilience/ScenarioImpact.tsx';
import { formatCount } from '#web/lib/text/units.ts';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { LongTable } from '#web/ui/LongTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { formatDowntime } from './format-downtime.ts';

const isBack = ({ status, location, member }: InstanceDowntime): boolean =>
  status === 'Running' && location === member;

const COLUMNS = ['name', 'project', 'member', 'downtime', 'interruptions', 'status'] as const;

const COLUMN_DEFS: Readonly<Record<(typeof COLUMNS)[number], TableColumn<InstanceDowntime>>> = {
  ...INSTANCE_NAME_COLUMNS,
  member: { ...INSTANCE_NAME_COLUMNS.member, narrow: 'max-md:hidden' },
  downtime: { label: 'Downtime', track: '9rem', narrow: 'max-md:col-span-3', cell: formatDowntime },
  interruptions: { label: 'Interruptions', track: '5.5rem', cell: ({ interruptions }) => interruptions },
  status: {
    label: 'Last observed',
    track: 'minmax(10rem,1.4fr)',
    narrow: 'max-md:order-1 max-md:col-span-3 max-md:text-sm',
    cell: (row) => (
      <span className={`flex items-center gap-1.5 ${row.status === 'Running' ? 'text-soft' : 'font-medium'}`}>
        <StatusShape
          shape={isBack(row) ? 'online' : row.status === 'Running' ? 'evacuated' : 'attention'}
          className="size-3"
        />
        <UntrustedText text={`${row.status} on ${row.location}`} className="one-line" />
      </span>
    ),
  },
};

const keyOf = ({ project, name, member }: InstanceDowntime): string => `${member}/${project}/${name}`;
const estimateHeightPx = (_: InstanceDowntime, stacked: boolean): number => (stacked ? 61 : 35);

export function DowntimePanel({ run: { downtime, endedAtMs } }: { run: MaintenanceReport }) {
  const isActive = endedAtMs === null;
  const back = downtime.filter(isBack).length;
  const tools = downtime.length > 0 && !isActive && (
    <p className="ml-auto text-sm text-soft">
      {formatCount(back)} of {formatCount(downtime.length)} ended up running on their original member
    </p>
  );
  return (
    <Panel title={isActive ? 'Downtime so far' : 'Downtime'} tools={tools}>
      {downtime.length === 0 ? (
        <EmptyState title={isActive ? 'Nothing to report yet' : 'No instances to report'}>
          The report covers the instances that were running on a member when it was evacuated.
        </EmptyState>
      ) : (
        <LongTable
          label="Downtime by instance"
          rows={downtime}
          keyOf={keyOf}
          columns={COLUMNS}
          columnDefs={COLUMN_DEFS}
          head="name"
          estimateHeightPx={estimateHeightPx}
        />
      )}
      {downtime.some(({ isExact, downtimeMs }) => !isExact && downtimeMs !== null) && (
        <p className="border-t border-line px-5 py-2 text-sm text-soft">
          “At most” marks an upper bound: Rollcall did not see exactly when the instance stopped or started.
        </p>
      )}
      {!isActive && downtime.some(({ status }) => status !== 'Running') && (
        <p className="border-t border-line px-5 py-2 text-sm text-soft">
          Some instances were not running when the run ended. Their downtime after that is not included.
        </p>
      )}
    </Panel>
  );
}
