import { useQuery } from '@tanstack/react-query';
import * as z from 'zod/mini';
import { Action } from '~wire/action.ts';
import { currentSettingsQuery } from '#web/core/api/cluster-actions.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { Button } from '#web/ui/Button.tsx';
import { Failure } from '#web/ui/Failure.tsx';
import { FormLayout } from '#web/ui/FormLayout.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { ActionForm, type ActionFormProps } from './ActionForm.tsx';
import { editFields } from './edit-fields.ts';
import { ErrorNotice, Notice, RefusalNotice } from './Notice.tsx';

/** Loads the settings of a member or group from the server, then shows the form for them. */
export function EditForm(props: ActionFormProps) {
  const { cluster, offer, onCancel } = props;
  const { snapshot } = useDashboard(cluster).view;
  const { data, error, isLoading, isFetching, refetch } = useQuery({
    ...currentSettingsQuery(cluster, z.parse(Action, offer.preset)),
    enabled: offer.disabledReason === null,
  });

  if (data === undefined || data.current === null) {
    const refusal = offer.disabledReason ?? data?.refusal ?? null;
    return (
      <FormLayout
        submitLabel={offer.submitLabel ?? offer.label}
        canSubmit={false}
        onCancel={onCancel}
        notices={
          <>
            {refusal !== null && <RefusalNotice reason={refusal} />}
            <ErrorNotice error={error} title="The current settings could not be loaded." />
          </>
        }
      >
        {isLoading && (
          <p role="status" className="text-soft">
            Loading current settings…
          </p>
        )}
      </FormLayout>
    );
  }

  const fields = editFields(data.current, snapshot).filter(({ name }) => !data.fixed.includes(name));
  const conflictNotice = (
    <Notice shape="attention" title="Your changes were not saved.">
      <UntrustedText text={offer.name} /> was modified after you opened this dialog. Reload the current
      values, review them and save again. Your changes stay in the form.
      <Button disabled={isFetching} onClick={() => void refetch()} className="mt-2 block bg-surface">
        Reload current values
      </Button>
      <Failure of={error} className="mt-2" />
    </Notice>
  );
  return (
    <ActionForm {...props} offer={{ ...offer, fields }} edit={{ etag: data.current.etag, conflictNotice }} />
  );
}
