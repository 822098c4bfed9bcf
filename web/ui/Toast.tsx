/** Toasts float above the page and stack in its bottom corner, above the bottom bar of a phone. */

import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useHydrating } from './Suspense.tsx';

let stack: HTMLElement | undefined;

function getStack(): HTMLElement {
  stack ??= document.body.appendChild(Object.assign(document.createElement('div'), { className: 'toasts' }));
  return stack;
}

/** Adds `children` to the stack. Portals cannot be rendered on the server, so it renders a stack of its own. */
export const ToastSlot = ({ children }: { children: ReactNode }) =>
  useHydrating() ? <div className="toasts">{children}</div> : createPortal(children, getStack());

type ToastProps = {
  /** Screen readers announce an error immediately, and other toasts when they are idle. */
  kind: 'progress' | 'error';
  children: ReactNode;
};

/** A short message, shown while it is mounted. Progress appears after a delay, so fast loads do not flash it. */
export const Toast = ({ kind, children }: ToastProps) => (
  <ToastSlot>
    <p
      role={kind === 'error' ? 'alert' : 'status'}
      className={`toast px-4 py-2 ${kind === 'error' ? 'border-offline' : 'late'}`}
    >
      {children}
    </p>
  </ToastSlot>
);

export const Loading = () => <Toast kind="progress">Loading…</Toast>;
