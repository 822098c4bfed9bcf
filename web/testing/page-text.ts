/** Writes the document as lines of text, the way a wide screen shows it. `web/transcripts/README.md` has the notation. */

import { isOpenPopover, textsOn } from './fake-browser.ts';

const BLOCKS = new Set(
  'h1 h2 h3 h4 p li tr section article nav main header footer summary form pre caption legend ul dl'.split(
    ' ',
  ),
);
const ROWS = new Set('tr dd a button summary nav article'.split(' '));
const MAX_CODE_LINES = 6;
/** Only a server's API extensions are more. */
const MAX_LIST_ITEMS = 200;
const MAX_SHORT_LIST_LENGTH = 160;
const STATES = ['current', 'pressed', 'selected', 'checked', 'disabled', 'invalid', 'sort'];

const STATUS_COLOR = /(?:^| )(?:tone|text|bg|fill|border)-(online|offline|attention|evacuated|unknown)\b/;
const HIDDEN_WHEN_WIDE = /(?:^| )(?:sm|md|lg):hidden\b/;
const SHOWN_WHEN_WIDE = /(?:^| )(?:sm|md|lg|xl|2xl|@\S+):(?:block|flex|grid|inline|contents|table)/;

const isInList = (element: Element): boolean => element.parentElement?.getAttribute('role') === 'listbox';

const isCommand = ({ children: [label, command] }: Element): boolean =>
  label?.localName === 'p' && command?.firstElementChild?.localName === 'code';

const isBlock = (element: Element): boolean =>
  BLOCKS.has(element.localName) || element.hasAttribute('popover') || isInList(element) || isCommand(element);

/** Whether its content stays on one line. */
function isRow(element: Element): boolean {
  if (element.localName === 'li') return element.querySelector('li, tr') === null;
  if (element.localName === 'header') return element.querySelector('h1') === null;
  // A legend, a row of labels or a few facts.
  if (/^(ul|dl)$/.test(element.localName)) return element.textContent.length < MAX_SHORT_LIST_LENGTH;
  return ROWS.has(element.localName) || isInList(element) || isCommand(element);
}

export function isHidden(element: Element): boolean {
  const classes = element.getAttribute('class') ?? '';
  if (element.matches('[popover]')) return !isOpenPopover(element);
  return (
    element.matches(
      '[hidden], style, defs, datalist, [data-base-ui-focus-guard], [data-watchdog]:not([data-covers])',
    ) ||
    HIDDEN_WHEN_WIDE.test(classes) ||
    (element.classList.contains('hidden') && !SHOWN_WHEN_WIDE.test(classes))
  );
}

function statesOf(element: Element): string {
  const states = STATES.flatMap((name) => {
    const value =
      element.getAttribute(`aria-${name}`) ?? (name === 'disabled' ? element.getAttribute(name) : null);
    if (value === null || value === 'false' || value === 'none') return [];
    return name === 'sort' ? value : name;
  });
  return states.length === 0 ? '' : ` *${states.join(', ')}*`;
}

/** A lane is one path of rectangles. */
const extentOf = (element: Element): string =>
  [...(element.getAttribute('d') ?? '').matchAll(/M(-?[\d.]+) [\d.]+h([\d.]+)v/g)]
    .map(([, x, width]) => ` ${Math.round(Number(x))}-${Math.round(Number(x) + Number(width))}`)
    .join('');

function colorOf(element: Element): string {
  const [, color] = STATUS_COLOR.exec(element.getAttribute('class') ?? '') ?? [];
  const share = /(?:width|flex-grow): ([\d.]+)%?(?:;|$)/.exec(element.getAttribute('style') ?? '')?.[1];
  const extent = share === undefined ? extentOf(element) : ` ${Number(Number(share).toPrecision(3))}`;
  const mark = color === undefined || share === '0' ? '' : `<${color}${extent}>`;
  return element.hasAttribute('data-stale') ? `${mark}<stale>` : mark;
}

function fieldOf(field: HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement): string {
  const label = field.getAttribute('aria-label') ?? field.getAttribute('placeholder');
  let value = field.getAttribute('aria-valuetext') ?? field.value;
  if (field instanceof HTMLSelectElement) value = field.options[field.selectedIndex]?.text ?? '';
  else if (field instanceof HTMLInputElement && /^(checkbox|radio)$/.test(field.type))
    value = field.checked ? 'on' : 'off';
  return `{${label === null ? '' : `${label}: `}${value}${statesOf(field)}}`;
}

function linkOf(text: string, href: string): string {
  const url = new URL(href, location.href);
  if (url.origin !== location.origin) return `[${text}](${href})`;
  const [viewed, linked] = [new URLSearchParams(location.search).get('at'), url.searchParams.get('at')];
  if (linked === viewed) url.searchParams.delete('at');
  const cluster = /^\/clusters\/[^/]+/.exec(location.pathname)?.[0];
  const path =
    url.pathname === location.pathname ? '.' : url.pathname.replace(new RegExp(`^${cluster}(?=/|$)`), '~');
  const target =
    decodeURIComponent(path + url.search + url.hash) + (viewed !== null && linked === null ? ' live' : '');
  const named = [`~/members/${text}`, `~/instances/${text}`, `~/instances/default/${text}`];
  return named.includes(target) ? `[${text}]` : `[${text}](${target})`;
}

/** Raw JSON has hundreds of lines, which other tests cover. */
const beginningOf = (code: string): string =>
  code.split('\n').length > MAX_CODE_LINES ? `${code.split('\n', MAX_CODE_LINES).join(' ')} …` : code;

type IsOmitted = (element: Element) => boolean;

function contentOf(element: Element, isOmitted: IsOmitted): string {
  if (element instanceof HTMLInputElement || element instanceof HTMLSelectElement) return fieldOf(element);
  if (element instanceof HTMLTextAreaElement) return fieldOf(element);
  if (element.localName === 'canvas') return `<chart ${textsOn(element).join(', ')}>`;
  if (element.localName === 'pre') return beginningOf(element.textContent);
  if (element.localName === 'ul' && element.children.length > MAX_LIST_ITEMS)
    return `\n${element.children.length} items, from ${element.firstElementChild?.textContent}\n`;
  const text = [...element.childNodes].map((child) => write(child, isOmitted)).join('');
  const label = element.matches('a, button, [role=img], [role=slider]')
    ? element.getAttribute('aria-label')
    : null;
  const value = element.getAttribute('aria-valuetext');
  const named =
    label === null || text.includes(label) ? text : `${text} (${label}${value ? `: ${value}` : ''})`;
  return isRow(element) ? named.replaceAll('\n', ' ').trim() : named;
}

function write(node: Node, isOmitted: IsOmitted): string {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : '';
  if (isHidden(node) || isOmitted(node)) return '';
  let text = `${colorOf(node)} ${contentOf(node, isOmitted)}`.replace(/^ /, '');
  if (node.matches('a')) text = linkOf(text + statesOf(node), node.getAttribute('href') ?? '');
  else if (node.matches('button')) text = `{${text}${statesOf(node)}}`;
  else if (node.matches('th, tr, [role=option]')) text += statesOf(node);
  if (node.classList.contains('sr-only') && text.trim() !== '') text = `(${text.trim()})`;
  if (node.classList.contains('reading-old')) text = `~${text.trim()}~`;
  if (node.matches('td, th, dd')) return ` | ${text}`;
  if (node.matches('dt')) return `\n${text}`;
  if (node.matches('bdi:not([class]), time, .elided')) return text;
  return isBlock(node) ? `\n${text}\n` : ` ${text} `;
}

export const linesOf = (root: Element, isOmitted: IsOmitted = () => false): string[] =>
  write(root, isOmitted)
    // An icon belongs to the text that follows it.
    .replaceAll(/^ *(<\w+>)\s+/gm, '$1 ')
    .split('\n')
    .map((line) =>
      line
        .replaceAll(/\s+/g, ' ')
        .replaceAll(/ ([,:.;)])(?= |$)/g, '$1')
        .replaceAll(/(<\w+>)(?: \1)+/g, '$1')
        .trim(),
    )
    .filter((line) => line !== '');
