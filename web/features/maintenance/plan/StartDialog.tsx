import { useState } from 'react';
import type { MaintenancePlan } from '~wire/maintenance-run.ts';
import { Field, Input } from '#web/ui/Field.tsx';
import { FormDialog } from '#web/ui/FormDialog.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { PlannedDowntime } from './PlannedDowntime.tsx';
import { PlanTotals } from './PlanTotals.tsx';

type StartDialogProps = {
  plan: MaintenancePlan;
  clusterName: string;
  request: { isPending: boolean; error: Error | null };
  onSubmit(): void;
  onClose(): void;
};

/** Asks for the cluster's name if any of the evacuations would need a typed confirmation on its own. */
export function StartDialog({
  plan: { members, warnings = [] },
  clusterName,
  request,
  onSubmit,
  onClose,
}: StartDialogProps) {
  const [typed, setTyped] = useState('');
  const [isSubmitted, setIsSubmitted] = useState(false);
  const needsName = members.some(({ evacuation }) => evacuation.toType !== null);
  const isConfirmed = !needsName || typed === clusterName;
  return (
    <FormDialog
      title="Start maintenance"
      submitLabel="Start"
      request={request}
      onSubmit={() => (isConfirmed ? onSubmit() : setIsSubmitted(true))}
      onClose={onClose}
    >
      <p>
        Rollcall evacuates <UntrustedText text={members[0]?.name ?? null} className="font-semibold" /> as soon
        as its gates pass.
        {members.length > 1 && (
          <>
            {' '}
            It then continues with{' '}
            <UntrustedText
              text={members
                .slice(1)
                .map(({ name }) => name)
                .join(', ')}
            />
            , one at a time and without another confirmation.
          </>
        )}{' '}
        The run goes on if you close this page.
      </p>
      <PlanTotals members={members} />
      <PlannedDowntime members={members} warnings={warnings} />
      {needsName && (
        <Field
          label={`Type ${clusterName} to confirm`}
          error={isSubmitted && !isConfirmed ? 'The text does not match the name of the cluster.' : null}
        >
          {(control) => (
            <Input
              {...control}
              value={typed}
              onChange={(event) => setTyped(event.target.value)}
              spellCheck={false}
              autoCapitalize="none"
              className="w-64"
            />
          )}
        </Field>
      )}
    </FormDialog>
  );
}
