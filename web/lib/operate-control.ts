/** Operates native controls from code, so that React's handlers run as they do for a user. */

export const isCheckable = (element: unknown): boolean =>
  element instanceof HTMLInputElement && (element.type === 'checkbox' || element.type === 'radio');

export const isTextField = (element: unknown): element is HTMLInputElement | HTMLTextAreaElement =>
  element instanceof HTMLTextAreaElement || (element instanceof HTMLInputElement && !isCheckable(element));

export function enterValue(control: Element, value: string, checked: boolean): void {
  if (control instanceof HTMLSelectElement) {
    control.value = value;
    control.dispatchEvent(new Event('change', { bubbles: true }));
  } else if (control instanceof HTMLInputElement && isCheckable(control)) {
    control.checked = !checked;
    control.click();
  } else if (isTextField(control)) {
    const { selectionStart, selectionEnd } = control;
    // React calls onChange only if the value differs from the last one assigned. It does not see assignments
    // through the prototype's setter.
    control.value = value === '' ? '0' : '';
    Reflect.set(Object.getPrototypeOf(control), 'value', value, control);
    if (selectionStart !== null && control.matches(':focus'))
      control.setSelectionRange(selectionStart, selectionEnd);
    control.dispatchEvent(new Event('input', { bubbles: true }));
  }
}

/** Opens a popover with its button, which is also the anchor that positions it. */
export function openPopover(popover: Element): void {
  if (popover.matches(':popover-open')) return;
  document.querySelector<HTMLElement>(`[popovertarget="${CSS.escape(popover.id)}"]`)?.click();
}

/** Gives a replacement the focus, text and caret of the original, unless the focus has moved elsewhere. */
export function transferFocus(original: unknown, replacement: Element | null): void {
  if (original === replacement || !(replacement instanceof HTMLElement)) return;
  if (document.activeElement !== document.body) return;
  replacement.focus({ preventScroll: true });
  if (!isTextField(original) || !isTextField(replacement)) return;
  replacement.value = original.value;
  if (original.selectionStart !== null)
    replacement.setSelectionRange(original.selectionStart, original.selectionEnd);
}
