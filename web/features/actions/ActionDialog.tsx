import { useState } from 'react';
import type { ActionStarted } from '~wire/action.ts';
import { Modal } from '#web/ui/Modal.tsx';
import { ActionForm } from './dialog/ActionForm.tsx';
import { EditForm } from './dialog/EditForm.tsx';
import { isEdit } from './dialog/form-values.ts';
import { StartResult } from './dialog/StartResult.tsx';
import type { Offer } from './offers.ts';

type ActionDialogProps = {
  cluster: string;
  offer: Offer;
  onClose(): void;
};

/** Previews an action and starts it. */
export function ActionDialog({ cluster, offer, onClose }: ActionDialogProps) {
  const [result, setResult] = useState<ActionStarted | null>(null);
  const onStarted = (run: ActionStarted): void => {
    if (run.action.kind === 'add-member' || run.state === 'failed') setResult(run);
    else onClose();
  };
  const Form = isEdit(offer) ? EditForm : ActionForm;
  return (
    <Modal label={`${offer.label} ${offer.name}`.trim()} onClose={onClose}>
      {result === null ? (
        <Form cluster={cluster} offer={offer} onStarted={onStarted} onCancel={onClose} />
      ) : (
        <StartResult cluster={cluster} run={result} />
      )}
    </Modal>
  );
}
