/** Reads the document as a sighted user does. An icon becomes `<online>`, and a dimmed value is put in brackets. */

export type Facts = Record<string, string>;

function rawText(node: Node): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (node.classList.contains('sr-only')) return '';
  if (node.localName === 'svg') {
    const label = node.getAttribute('aria-label') ?? /tone-(\w+)/.exec(node.getAttribute('class') ?? '')?.[1];
    return label === undefined ? '' : ` <${label}> `;
  }
  const text = [...node.childNodes].map(rawText).join('');
  return node.classList.contains('reading-old') ? ` [${text.trim()}] ` : ` ${text} `;
}

export const textOf = (node: Node | null | undefined): string =>
  node
    ? rawText(node)
        .replaceAll(/\s+/g, ' ')
        .replaceAll(/ ([,:.])/g, '$1')
        .trim()
    : '';

export const all = (selector: string, within: ParentNode = document): Element[] => [
  ...within.querySelectorAll(selector),
];

export function one(selector: string): Element {
  const element = document.querySelector(selector);
  if (element === null) throw new Error(`No ${selector} in: ${textOf(document.body)}`);
  return element;
}

/** The entries of description lists. What follows the label in a term, such as an age, is appended to the value. */
export const factsOf = (within: Element): Facts =>
  Object.fromEntries(
    all('dt', within).map((term) => {
      const [label, ...rest] = term.childNodes;
      return [textOf(label), [term.nextElementSibling, ...rest].map(textOf).join(' · ')];
    }),
  );

/** The cells of a table, by row header and column header. */
export function rowsOf(table: Element): Record<string, Facts> {
  const [heads = [], ...rows] = all('tr', table).map((row) => [...row.children].map(textOf));
  return Object.fromEntries(
    rows.map((cells) => [
      cells[0],
      Object.fromEntries(heads.flatMap((head, index) => (head === '' ? [] : [[head, cells[index]]]))),
    ]),
  );
}
