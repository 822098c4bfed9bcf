import { type ReactNode, useState } from 'react';
import type { ActionStarted } from '~wire/action.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { commandFor } from '#web/lib/cli.ts';
import { FormLayout } from '#web/ui/FormLayout.tsx';
import { isMaintenance } from '../offers/maintenance-history.ts';
import type { Offer } from '../offers/offer.ts';
import { ConfirmationInput } from './ConfirmationInput.tsx';
import { initialValues, rebaseValues, toAction } from './form-values.ts';
import { FormFields } from './FormFields.tsx';
import { ErrorNotice, Notice, RefusalNotice } from './Notice.tsx';
import { Preview } from './Preview.tsx';
import { UnusedTokens } from './UnusedTokens.tsx';
import { useActionForm } from './useActionForm.ts';

export type ActionFormProps = {
  cluster: string;
  offer: Offer;
  onStarted(run: ActionStarted): void;
  onCancel(): void;
};

type EditState = {
  /** The ETag of the settings in `offer.fields`. */
  etag: string | null;
  /** Shown when the save is rejected because the ETag is outdated. */
  conflictNotice: ReactNode;
};

export function ActionForm({
  cluster,
  offer,
  edit,
  onStarted,
  onCancel,
}: ActionFormProps & { edit?: EditState }) {
  const { view, nowMs } = useDashboard(cluster);
  const etag = edit?.etag ?? null;
  const [input, setInput] = useState(() => ({
    etag,
    fields: offer.fields,
    values: initialValues(offer.fields),
  }));
  const values = input.etag === etag ? input.values : rebaseValues(input.values, input.fields, offer.fields);
  const action = offer.disabledReason === null ? toAction(offer, values) : null;
  const debounce = offer.fields.some(({ type }) => type === 'text' || type === 'config');
  const form = useActionForm({ cluster, action, debounce, etag, onStarted });
  const { preview, previewError } = form;

  // The preview lists the fields that this server does not support. Hide all fields until it loads, so that
  // unsupported ones do not appear briefly.
  const [opensComplete] = useState(action !== null);
  const [unsupported, setUnsupported] = useState<readonly string[] | null>(opensComplete ? null : []);
  if (preview !== undefined && preview.fixed !== unsupported) setUnsupported(preview.fixed);
  const showsFields = offer.disabledReason === null && (unsupported !== null || previewError !== null);
  const fields = showsFields ? offer.fields.filter(({ name }) => unsupported?.includes(name) !== true) : [];

  const refusal = offer.disabledReason ?? preview?.refusal ?? null;
  const { product } = view.snapshot.cluster;
  const command =
    action === null || refusal !== null ? undefined : commandFor(action, product, preview?.instances);
  const isLoading = action !== null && preview === undefined && previewError === null;
  const hasTable = preview === undefined ? isLoading && isMaintenance(action) : preview.instances.length > 0;
  const isLocked = form.isStarting || form.isResponseLost;

  return (
    <FormLayout
      wide={hasTable}
      submitLabel={offer.submitLabel ?? offer.label}
      destructive={preview?.effects.some(({ weight }) => weight === 'loss') === true}
      canSubmit={form.canStart}
      onSubmit={form.start}
      onCancel={onCancel}
      notices={
        <>
          {refusal !== null && <RefusalNotice reason={refusal} />}
          {form.confirmation.worsened && refusal === null && (
            <Notice shape="attention" title="The preview has changed.">
              The action was not started. Review the new preview and confirm again.
            </Notice>
          )}
          {form.hasEditConflict && edit?.conflictNotice}
          <ErrorNotice error={previewError} title="The preview could not be loaded." />
          <ErrorNotice
            error={form.startError}
            title={
              form.isResponseLost
                ? 'The action may have started. It is safe to retry.'
                : 'The request failed.'
            }
          />
        </>
      }
      confirmation={
        preview !== undefined &&
        refusal === null && (
          <ConfirmationInput
            toType={preview.toType}
            value={form.confirmation}
            readOnly={isLocked}
            onChange={form.setConfirmation}
          />
        )
      }
    >
      {fields.length > 0 && (
        <FormFields
          fields={fields}
          values={values}
          disabled={isLocked}
          onChange={(changed) => setInput({ etag, fields: offer.fields, values: changed })}
        />
      )}
      {offer.preset.kind === 'add-member' && <UnusedTokens cluster={cluster} nowMs={nowMs} />}
      {isLoading && (
        <p role="status" className="text-soft">
          Loading preview…
        </p>
      )}
      {preview !== undefined && (
        <Preview
          preview={preview}
          isOutdated={form.isOutdated}
          worsened={form.confirmation.worsened}
          nowMs={nowMs}
        />
      )}
      {command !== undefined && <CommandLine description="Equivalent command" command={command} />}
    </FormLayout>
  );
}
