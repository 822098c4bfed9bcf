import type { ReactNode } from 'react';
import { useParams } from 'react-router';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';
import { StackedTable } from '#web/core/components/StackedTable.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { RUN_STATES, describeProgress } from '../run-state.ts';

const COLUMNS = [
  { head: 'Started' },
  { head: 'State' },
  { head: 'Progress' },
  { head: 'Members', width: 'w-1/4' },
  { head: 'Duration' },
  { head: 'User' },
];

type RunListProps = { runs: readonly MaintenanceRun[]; stale: boolean; nowMs: number; children: ReactNode };

export function RunList({ runs, stale, nowMs, children }: RunListProps) {
  const { cluster = '' } = useParams();
  const paths = usePaths();
  const rows = runs.map((run) => {
    const { label, shape } = RUN_STATES[run.state];
    const isOutdated = stale && run.endedAtMs === null;
    return {
      key: run.id,
      cells: [
        <TextLink key="run" to={paths.maintenance(cluster, run.id)} look="inline">
          <Timestamp atMs={run.startedAtMs} nowMs={nowMs} />
        </TextLink>,
        <span key="state">
          <StatusShape shape={shape} past={isOutdated} className="mr-1.5 inline size-3.5 align-[-2px]" />
          {isOutdated ? `Last known: ${label.toLowerCase()}` : label}
        </span>,
        describeProgress(run),
        <UntrustedText key="members" text={run.members.map(({ name }) => name).join(', ')} />,
        isOutdated ? null : formatPreciseDuration((run.endedAtMs ?? nowMs) - run.startedAtMs),
        <UntrustedText key="user" text={run.by ?? 'Anonymous'} />,
      ],
    };
  });
  return (
    <Panel title="Runs">
      {runs.length === 0 ? (
        <EmptyState title="No runs yet">
          After you start a run, it appears here with its log and the downtime of each instance.
        </EmptyState>
      ) : (
        <StackedTable label="Runs" columns={COLUMNS} rows={rows} />
      )}
      {children}
    </Panel>
  );
}
