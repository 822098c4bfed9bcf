/** Finds the element that React rendered in place of a server-rendered one. */

/** An element followed by its ancestors. */
const pathOf = (element: Element | null): Element[] =>
  element === null ? [] : [element, ...pathOf(element.parentElement)];

/** Generated IDs and positions can differ between the two renders, so only names identify a control. */
function identityOf([element, ...ancestors]: readonly Element[]): string {
  const caption = element?.closest('label') ?? element?.querySelector('summary') ?? element;
  const context = ancestors.flatMap(
    (ancestor) =>
      (ancestor.matches('tr, li') ? ancestor.querySelector('a')?.pathname : ancestor.ariaLabel) ?? [],
  );
  return JSON.stringify([element?.ariaLabel ?? caption?.textContent, context]);
}

/**
 * Returns the first element of `path` if it is still in the document, and otherwise its replacement. Returns
 * null unless exactly one element matches, because a click must never reach a different control.
 */
export function findReplacement(path: readonly Element[]): Element | null {
  const [original] = path;
  if (original === undefined) return null;
  if (original.isConnected) return original;
  const identity = identityOf(path);
  let matches = [...document.querySelectorAll(original.localName)]
    .filter((element) => element.ariaLabel === original.ariaLabel)
    .map(pathOf)
    .filter((candidate) => identityOf(candidate) === identity);
  // Controls with the same name, such as copy buttons, differ in the text around them.
  for (const [depth, ancestor] of path.entries()) {
    if (matches.length <= 1) break;
    matches = matches.filter((candidate) => candidate[depth]?.textContent === ancestor.textContent);
  }
  return matches.length === 1 ? (matches[0]?.[0] ?? null) : null;
}
