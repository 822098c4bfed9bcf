import { useMutation, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useParams } from 'react-router';
import type { MaintenanceCommand, MaintenanceReport } from '~wire/maintenance-run.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { clusterQuery } from '#web/core/api/queries.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { ErrorNotice } from '#web/features/actions/dialog/Notice.tsx';
import { Pending } from '#web/features/resilience/Pending.tsx';
import { ResilienceFrame } from '#web/features/resilience/ResilienceFrame.tsx';
import { ButtonLink } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { FormDialog } from '#web/ui/FormDialog.tsx';
import { Message } from '#web/ui/Message.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { isUnknownRun, runQuery, runPagesQuery, sendCommand } from '../api/maintenance.ts';
import { GateList } from '../GateList.tsx';
import { type Confirmation, confirmationOf, refreshed } from './confirmation.ts';
import { DowntimePanel } from './DowntimePanel.tsx';
import { LogPanel } from './LogPanel.tsx';
import { ProgressPanel } from './ProgressPanel.tsx';
import { RunCommands } from './RunCommands.tsx';
import { RunHeader } from './RunHeader.tsx';

export const loadRun = prefetchLoader(({ queryClient, cluster, run }) => [
  queryClient.prefetchQuery(runQuery(cluster, run)),
  queryClient.prefetchQuery({ ...clusterQuery(cluster), staleTime: 'static' }),
  queryClient.prefetchInfiniteQuery(runPagesQuery(cluster)),
]);

/** One maintenance run: its progress and commands while it is active, and its report afterward. */
export function RunPage() {
  const { cluster = '', run: id = '' } = useParams();
  const paths = usePaths();
  const query = useQuery(runQuery(cluster, id));
  return (
    <ResilienceFrame namesCluster title="Maintenance run">
      {isUnknownRun(query.error) ? (
        <EmptyState
          title="Run not found"
          action={<ButtonLink to={paths.maintenance(cluster)}>Show all runs</ButtonLink>}
        >
          There is no maintenance run with this ID.
        </EmptyState>
      ) : query.data === undefined ? (
        <Pending query={query} subject="the run" />
      ) : (
        <Run key={id} run={query.data} refreshError={query.error} />
      )}
    </ResilienceFrame>
  );
}

function Run({ run, refreshError }: { run: MaintenanceReport; refreshError: Error | null }) {
  const { cluster = '' } = useParams();
  const { nowMs, proxyLost } = useDashboard(cluster);
  const refusal = useInfiniteQuery(runPagesQuery(cluster)).data?.refusal ?? null;
  const mutation = useMutation(sendCommand(cluster, run.id));
  // A copy, so that the command cannot change to the next member or to other gates while its dialog is open.
  const [confirmation, setConfirmation] = useState<Confirmation | null>(null);
  const isActive = run.endedAtMs === null;
  const stale = isActive && (proxyLost || refreshError !== null);
  const disabledReason = stale ? 'The current state of the run is unknown.' : refusal;
  const onCommand = (command: MaintenanceCommand): void => {
    if (mutation.isPending) return;
    mutation.reset();
    const needed = confirmationOf(run, command);
    if (needed === null) mutation.mutate(command);
    else setConfirmation(needed);
  };
  const closeDialog = (): void => {
    mutation.reset();
    setConfirmation(null);
  };
  return (
    <div data-stale={stale || undefined} className="flex flex-col gap-3">
      <RunHeader
        run={run}
        stale={stale}
        nowMs={nowMs}
        commands={
          <RunCommands
            run={run}
            disabledReason={disabledReason}
            isPending={mutation.isPending}
            onCommand={onCommand}
          />
        }
      >
        {isActive && !proxyLost && (
          <ErrorNotice error={refreshError} title="The run could not be refreshed." />
        )}
        {isActive && refusal !== null && (
          <p className="text-sm text-soft">
            <Message prefix="You cannot control this run. " text={refusal} />
          </p>
        )}
        {confirmation === null && <ErrorNotice error={mutation.error} title="The command failed." />}
      </RunHeader>
      <div className="grid grid-cols-[minmax(0,1fr)] items-start gap-3 xl:grid-cols-[minmax(0,1fr)_26rem]">
        <div className="flex flex-col gap-3">
          <ProgressPanel
            run={run}
            stale={stale}
            nowMs={nowMs}
            disabledReason={disabledReason}
            onCommand={onCommand}
          />
          <DowntimePanel run={run} />
        </div>
        <LogPanel log={run.log} nowMs={nowMs} />
      </div>
      {confirmation !== null && (
        <CommandDialog
          confirmation={refreshed(confirmation, run)}
          request={mutation}
          onSubmit={() => mutation.mutate(confirmation.command, { onSuccess: closeDialog })}
          onClose={closeDialog}
        />
      )}
    </div>
  );
}

type CommandDialogProps = {
  confirmation: Confirmation;
  request: { isPending: boolean; error: Error | null };
  onSubmit(): void;
  onClose(): void;
};

function CommandDialog({ confirmation, ...form }: CommandDialogProps) {
  const { command, title, submitLabel, effects, gates } = confirmation;
  return (
    <FormDialog
      title={title}
      submitLabel={submitLabel}
      isDestructive={command.command === 'override' || command.command === 'abort'}
      {...form}
    >
      {gates.length > 0 && <GateList gates={gates} />}
      {effects.map((effect) => (
        <p key={effect}>
          <UntrustedText text={effect} full />
        </p>
      ))}
    </FormDialog>
  );
}
