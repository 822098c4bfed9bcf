import type { QueryClient } from '@tanstack/react-query';

/**
 * Drops the second click of a double click if the first one sent a write, or if another control or a dialog has
 * moved under the pointer. A control that only changes the view, such as a time step, can still be clicked rapidly.
 */
export function guardDoubleClicks(queryClient: QueryClient): void {
  let first = { label: '', hasWritten: false };
  queryClient.getMutationCache().subscribe(({ type }) => {
    if (type === 'added') first.hasWritten = true;
  });
  const onClick = (event: MouseEvent): void => {
    // Labels are compared, because a render can replace an element or reuse it for another command.
    const control =
      event.target instanceof Element
        ? event.target.closest('button, a, [role^=menuitem], [role=option]')
        : null;
    const label = control?.ariaLabel ?? control?.textContent ?? '';
    // `detail` counts the clicks in quick succession, and is 0 for the keyboard.
    if (event.detail <= 1) first = { label, hasWritten: false };
    else if (first.hasWritten || label !== first.label) {
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  };
  addEventListener('click', onClick, { capture: true });
}
