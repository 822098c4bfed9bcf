import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { useNavigate, useParams } from 'react-router';
import type { MaintenancePlan, MaintenanceRequest } from '~wire/maintenance-run.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { newId } from '#web/lib/new-id.ts';
import { Checkbox } from '#web/ui/Field.tsx';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { startRun } from '../api/maintenance.ts';
import { StartDialog } from './StartDialog.tsx';

const WAIT_OPTIONS = [
  {
    value: 'reboot',
    label: 'When its host has rebooted',
    hint: 'Rollcall detects the reboot. You can also press Continue.',
  },
  {
    value: 'continue',
    label: 'Only when I press Continue',
    hint: 'For work that needs several reboots, or none.',
  },
] as const;

export function StartRun({ plan, isCurrent }: { plan: MaintenancePlan; isCurrent: boolean }) {
  const { cluster = '' } = useParams();
  const { view, stale } = useDashboard(cluster);
  const paths = usePaths();
  const navigate = useNavigate();
  const [waitFor, setWaitFor] = useState<MaintenanceRequest['waitFor']>('reboot');
  const [isConfirming, setIsConfirming] = useState(false);
  const start = useMutation({
    ...startRun(cluster),
    // The stream can report the new run, which unmounts this form, before the response arrives. Callbacks
    // passed to `mutate` would then be dropped.
    onSuccess: ({ id }) => void navigate(paths.maintenance(cluster, id)),
  });
  const submit = (): void => {
    const members = plan.members.map(({ name }) => name).toSorted();
    const previous = start.variables;
    const isRetry = previous?.waitFor === waitFor && previous.members.join('/') === members.join('/');
    start.mutate({ id: isRetry ? previous.id : newId(), members, waitFor });
  };
  const disabledReason = stale || !isCurrent ? 'The plan is not up to date.' : plan.refusal;
  return (
    <div className="mt-auto flex flex-wrap items-end justify-between gap-x-6 gap-y-3 px-5 py-4">
      <fieldset className="flex min-w-0 flex-col gap-1">
        <legend className="mb-1 text-sm font-medium text-soft">Restore each member</legend>
        {WAIT_OPTIONS.map(({ value, label, hint }) => (
          <Checkbox
            key={value}
            type="radio"
            name="wait-for"
            checked={waitFor === value}
            onChange={() => setWaitFor(value)}
          >
            <span>
              {label} <span className="text-sm text-faint max-xl:block xl:ml-1">{hint}</span>
            </span>
          </Checkbox>
        ))}
      </fieldset>
      <GatedButton
        look={disabledReason === null ? 'primary' : 'secondary'}
        disabledReason={disabledReason}
        onClick={() => setIsConfirming(true)}
      >
        Start maintenance…
      </GatedButton>
      {isConfirming && (
        <StartDialog
          plan={plan}
          clusterName={view.snapshot.cluster.name}
          request={start}
          onSubmit={submit}
          onClose={() => setIsConfirming(false)}
        />
      )}
    </div>
  );
}
