/** Moves the focus to the page's content, so that the next Tab skips the header and the navigation. */
export function focusMain(options?: FocusOptions): void {
  const main = document.querySelector('main');
  if (main === null) return;
  main.tabIndex = -1;
  main.focus(options);
}
