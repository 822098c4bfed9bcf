import { type RefObject, useEffect, useRef } from 'react';

/**
 * Returns a ref for the button that opens an editor. The button gets the focus when the editor closes, unless the
 * user has moved on while the note was being saved.
 */
export function useReturnFocus(isOpen: boolean): RefObject<HTMLButtonElement | null> {
  const button = useRef<HTMLButtonElement>(null);
  const wasOpen = useRef(isOpen);
  useEffect(() => {
    if (wasOpen.current && !isOpen && document.activeElement === document.body)
      button.current?.focus({ preventScroll: true });
    wasOpen.current = isOpen;
  }, [isOpen]);
  return button;
}
