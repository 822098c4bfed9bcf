import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import type { Acknowledgment, IncidentSummary } from '~wire/incident.ts';
import { acknowledgeIncident } from '#web/core/api/incidents.ts';
import { useViewer } from '#web/core/api/live-context.tsx';
import { Field, Input } from '#web/ui/Field.tsx';
import { FormDialog } from '#web/ui/FormDialog.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useClusterName } from './useClusterName.ts';

/** `current` is the acknowledgment that has arrived since the dialog opened. */
type AcknowledgeDialogProps = { incident: IncidentSummary; current: Acknowledgment | null; onClose(): void };

export function AcknowledgeDialog({ incident, current, onClose }: AcknowledgeDialogProps) {
  const nameOf = useClusterName();
  const [comment, setComment] = useState('');
  const request = useMutation(acknowledgeIncident(incident.id));
  const name = useViewer()?.name ?? null;
  const first = request.isPending ? null : (request.data?.acknowledgment ?? current);
  const isOwn = (given: Acknowledgment | null): boolean =>
    given?.by === name && given.comment === comment.trim();
  const submit = (): void =>
    request.mutate(comment.trim(), {
      onSuccess: ({ acknowledgment }) => (first !== null || isOwn(acknowledgment)) && onClose(),
    });
  return (
    <FormDialog
      title="Acknowledge incident"
      submitLabel={request.isSuccess ? 'Close' : 'Acknowledge'}
      request={request}
      onSubmit={request.isSuccess ? onClose : submit}
      onClose={onClose}
    >
      <div>
        <p className="font-medium wrap-anywhere">
          <UntrustedText text={nameOf(incident.cluster)} />: <UntrustedText text={incident.title} />
        </p>
        <p className="text-soft">
          Acknowledging stops the reminders and shows others that you are on it. Changes are still reported.
        </p>
      </div>
      {first !== null && (
        <p role="alert" className="font-medium wrap-anywhere">
          <UntrustedText text={first.by ?? 'Someone else'} /> has already acknowledged it
          <UntrustedText prefix=": " text={first.comment || null} full />. Yours is only added to the log.
        </p>
      )}
      <Field label="Comment" hint="Optional. It appears on the wall and in notifications.">
        {(props) => (
          <Input
            {...props}
            autoFocus
            maxLength={500}
            value={comment}
            onChange={({ target }) => setComment(target.value)}
          />
        )}
      </Field>
    </FormDialog>
  );
}
