import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import type { IncidentSummary } from '~wire/incident.ts';
import { acknowledgeIncident } from '#web/core/api/incidents.ts';
import { Field, Input } from '#web/ui/Field.tsx';
import { FormDialog } from '#web/ui/FormDialog.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useClusterName } from './useClusterName.ts';

export function AcknowledgeDialog({ incident, onClose }: { incident: IncidentSummary; onClose(): void }) {
  const nameOf = useClusterName();
  const [comment, setComment] = useState('');
  const request = useMutation(acknowledgeIncident(incident.id));
  return (
    <FormDialog
      title="Acknowledge incident"
      submitLabel="Acknowledge"
      request={request}
      onSubmit={() => request.mutate(comment.trim(), { onSuccess: onClose })}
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
