/** A modal dialog. Import it only from lazy-loaded modules. */
import { CSPProvider } from '@base-ui/react/csp-provider';
import { Dialog } from '@base-ui/react/dialog';
import { type ReactNode, useLayoutEffect, useState } from 'react';
import { Button } from './Button.tsx';
import { focusMain } from '../lib/focus-main.ts';

type ModalProps = {
  /** The accessible name. */
  label: string;
  onClose(): void;
  children: ReactNode;
};

/** Open while mounted. Traps the focus, restores it on close, and closes on Escape or an outside click. */
export function Modal({ label, onClose, children }: ModalProps) {
  // Captured on the first render, before an autofocus input takes the focus.
  const [openers] = useState(currentOpeners);
  // The microtask runs after React has removed the dialog from the document.
  useLayoutEffect(() => () => queueMicrotask(() => restoreFocus(openers)), [openers]);
  return (
    // The content security policy allows no style elements.
    <CSPProvider disableStyleElements>
      <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
        <Dialog.Portal>
          <Dialog.Backdrop className="modal-backdrop" />
          <Dialog.Popup
            ref={(popup) => void (popup && openersByDialog.set(popup, openers))}
            aria-label={label}
            // Without an opener, Base UI would focus the first control of the page, which is the skip link.
            finalFocus={false}
            className="modal"
          >
            {children}
          </Dialog.Popup>
        </Dialog.Portal>
      </Dialog.Root>
    </CSPProvider>
  );
}

export const ModalClose = () => (
  <Dialog.Close render={<Button look="small" className="shrink-0" />}>Close</Dialog.Close>
);

const openersByDialog = new WeakMap<Element, readonly HTMLElement[]>();

/** The focused element and, if it is in a dialog that may close first, the elements that opened that dialog. */
function currentOpeners(): readonly HTMLElement[] {
  const active = document.activeElement;
  if (!(active instanceof HTMLElement) || active === document.body) return [];
  return [active, ...(openersByDialog.get(active.closest('.modal') ?? active) ?? [])];
}

/** Does nothing if the focus has already moved on, for example to the next dialog. */
function restoreFocus(openers: readonly HTMLElement[]): void {
  const isLost = (): boolean => document.activeElement === document.body;
  // An opener that has been removed, hidden or disabled ignores the call.
  for (const opener of openers) if (isLost()) opener.focus({ preventScroll: true });
  if (isLost()) focusMain({ preventScroll: true });
}
