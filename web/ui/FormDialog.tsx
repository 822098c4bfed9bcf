import type { ReactNode } from 'react';
import { Failure } from './Failure.tsx';
import { FormLayout } from './FormLayout.tsx';
import { Message } from './Message.tsx';
import { Modal } from './Modal.tsx';

type FormDialogProps = {
  title: string;
  submitLabel: string;
  isDestructive?: boolean;
  /** The state of the request that the form sends. */
  request: { isPending: boolean; error: (Error & { remedy?: string | null }) | null };
  onSubmit(): void;
  onClose(): void;
  children: ReactNode;
};

/** A dialog with a short form. Import it only from lazy-loaded modules. */
export function FormDialog(props: FormDialogProps) {
  const { title, submitLabel, isDestructive = false, request, onSubmit, onClose, children } = props;
  return (
    <Modal label={title} onClose={onClose}>
      <FormLayout
        submitLabel={submitLabel}
        destructive={isDestructive}
        canSubmit={!request.isPending}
        onSubmit={onSubmit}
        onCancel={onClose}
        notices={
          request.error !== null && (
            <div className="wrap-anywhere">
              <Failure of={request.error} />
              <p className="text-soft">
                <Message text={request.error.remedy} />
              </p>
            </div>
          )
        }
      >
        {children}
      </FormLayout>
    </Modal>
  );
}
