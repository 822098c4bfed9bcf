/** A modal dialog. Import it only from lazy-loaded modules. */
import { CSPProvider } from '@base-ui/react/csp-provider';
import { Dialog } from '@base-ui/react/dialog';
import { type ReactNode, useState } from 'react';

type ModalProps = {
  /** The accessible name. */
  label: string;
  onClose(): void;
  /** The element to focus on close. Defaults to the active element. */
  from?: Element | null | undefined;
  children: ReactNode;
};

/** Open while mounted. Traps the focus, restores it on close, and closes on Escape or an outside click. */
export function Modal({ label, onClose, from = document.activeElement, children }: ModalProps) {
  // Captured on the first render, before an autofocus input takes the focus.
  const [before] = useState(from);
  return (
    // The content security policy allows no style elements.
    <CSPProvider disableStyleElements>
      <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
        <Dialog.Portal>
          <Dialog.Backdrop className="modal-backdrop" />
          <Dialog.Popup
            aria-label={label}
            finalFocus={() => (before instanceof HTMLElement && before.isConnected ? before : true)}
            className="modal"
          >
            {children}
          </Dialog.Popup>
        </Dialog.Portal>
      </Dialog.Root>
    </CSPProvider>
  );
}

export function ModalClose() {
  return (
    <Dialog.Close className="rounded-sm border border-line px-2 text-sm leading-6 text-soft hover:bg-hover hover:text-ink">
      Close
    </Dialog.Close>
  );
}
