/** A modal dialog. Import it only from lazy-loaded modules. */

import { CSPProvider } from '@base-ui/react/csp-provider';
import { Dialog } from '@base-ui/react/dialog';
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { focusMain } from '../lib/focus-main.ts';
import { Button } from './Button.tsx';
import { UntrustedText } from './UntrustedText.tsx';

type ModalProps = {
  /** The title and accessible name. */
  label: string;
  /** For a picker, whose search field takes the place of the header. */
  hideHeader?: boolean;
  onClose(): void;
  children: ReactNode;
};

/** Open while mounted. Traps the focus, restores it on close, and closes on Escape or an outside click. */
export function Modal({ label, hideHeader = false, onClose, children }: ModalProps) {
  // Captured on the first render, before an autofocus input takes the focus.
  const [openers] = useState(currentOpeners);
  const popupRef = useRef<HTMLElement>(null);
  // The microtask runs after React has removed the dialog from the document.
  useLayoutEffect(() => () => queueMicrotask(() => restoreFocus(openers)), [openers]);
  return (
    // The content security policy allows no style elements.
    <CSPProvider disableStyleElements>
      <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
        <Dialog.Portal>
          <Dialog.Backdrop className="modal-backdrop" />
          <Dialog.Popup
            ref={(popup) => {
              popupRef.current = popup;
              if (popup) openersByDialog.set(popup, openers);
            }}
            // By default, the Close button would take the focus from the first field.
            initialFocus={() =>
              popupRef.current?.querySelector<HTMLElement>('input, select, textarea') ?? true
            }
            aria-label={label}
            // Without an opener, Base UI would focus the first control of the page, which is the skip link.
            finalFocus={false}
            className="modal"
          >
            {!hideHeader && (
              <header className="flex items-center justify-between gap-3 border-b border-line px-5 py-2.5">
                <h2 className="min-w-0 text-lg font-semibold break-words">
                  <UntrustedText text={label} />
                </h2>
                <ModalClose />
              </header>
            )}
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
