import type { ReactNode } from 'react';
import { Button } from './Button.tsx';
import { Failure } from './Failure.tsx';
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
      <h2 className="border-b border-line px-5 py-3 font-semibold">{title}</h2>
      <form
        noValidate
        data-modal="tall"
        className="flex min-h-0 flex-col"
        onSubmit={(event) => {
          event.preventDefault();
          if (!request.isPending) onSubmit();
        }}
      >
        <div className="flex flex-col gap-4 overflow-y-auto px-5 py-4">{children}</div>
        <footer className="flex shrink-0 flex-col gap-3 border-t border-line px-5 py-3">
          {request.error !== null && (
            <div className="wrap-anywhere">
              <Failure of={request.error} />
              <p className="text-soft">
                <Message text={request.error.remedy} />
              </p>
            </div>
          )}
          <div className="ml-auto flex gap-2">
            <Button onClick={onClose}>Cancel</Button>
            <Button
              type="submit"
              look={isDestructive ? 'destructive' : 'primary'}
              disabled={request.isPending}
            >
              {submitLabel}
            </Button>
          </div>
        </footer>
      </form>
    </Modal>
  );
}
