import { useState } from 'react';
import type { ActionStarted } from '~wire/action.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { Modal, ModalClose } from '../../ui/Modal.tsx';
import { ActionForm } from './dialog/ActionForm.tsx';
import { EditForm } from './dialog/EditForm.tsx';
import { StartResult } from './dialog/StartResult.tsx';
import { isEdit } from './dialog/form-values.ts';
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
      <header className="flex items-center justify-between gap-3 border-b border-line px-5 py-2.5">
        <h2 className="min-w-0 text-lg font-semibold break-words">
          {offer.label} <UntrustedText text={offer.name} />
        </h2>
        <ModalClose />
      </header>
      {result === null ? (
        <Form cluster={cluster} offer={offer} onStarted={onStarted} onCancel={onClose} />
      ) : (
        <StartResult cluster={cluster} run={result} />
      )}
    </Modal>
  );
}
