/** What must hold for the text of every page, whatever its transcript says. */

import { textsOn } from './fake-browser.ts';

/** The zone of the scenes, and its label on the pages. */
export const ZONE = 'Asia/Tokyo';
const ZONE_LABEL = 'GMT+9';

const TIME_WITH_ZONE = /\d\d:\d\d(?::\d\d)?(?:\.\d+)?(?: ?(?:UTC|GMT[+-]?\d*|[A-Z]{2,3}T)\b|Z\b)/g;
/** A report gives each time in UTC, and then in the page's zone. */
const UTC_BEFORE_LOCAL = /\d\d:\d\d:\d\d UTC(?= \([\d-]+ [\d:]+ \+09:00\))/g;
/**
 * The scenes take place in the first minutes after 18:00 in their zone, which is 09:00 in UTC and 01:00 in the
 * browser's zone. A full hour can also be a label on an axis.
 */
const TIME_ON_ANOTHER_CLOCK = /(?<![\d:])0[19]:(?:0\d:\d\d|0[1-9])(?![\d:]|\sGMT)/g;
/** The browser's clock is set to 2020, which no page may use. */
const BROKEN_VALUE = /\b(?:NaN|undefined|Infinity|Invalid Date|1 Jan 2020|2020-01-01)\b|\[object \w+\]/g;
const ERROR_TITLE = /not found|could not be|went wrong|failed to load/i;

/** Text that Rollcall or a server wrote for another reader: messages, reports, commands and raw responses. */
const QUOTED = 'blockquote, q, pre, code, textarea';
/** It shows the present in every zone. */
const ZONE_PICKER = '[role=dialog][aria-label*="zone" i]';
const TEXT_ATTRIBUTES = ['title', 'aria-label', 'aria-valuetext', 'placeholder', 'value'];

function isInUtcColumn(element: Element): boolean {
  if (!(element instanceof HTMLTableCellElement)) return false;
  const heads = element.closest('table')?.querySelectorAll('thead th') ?? [];
  return /\bUTC\b/.test(heads[element.cellIndex]?.textContent ?? '');
}

/** Includes tooltips and hidden text, because users can bring those up too. */
function textOf(node: Node, isSkipped: (element: Element) => boolean): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (isSkipped(node)) return ' ';
  const labels = [...TEXT_ATTRIBUTES.flatMap((name) => node.getAttribute(name) ?? []), ...textsOn(node)];
  return [...labels, [...node.childNodes].map((child) => textOf(child, isSkipped)).join(''), ''].join(' ');
}

const excerpts = (text: string, pattern: RegExp): RegExpExecArray[] => [...text.matchAll(pattern)];

const around = ({ input, index, 0: found }: RegExpExecArray): string =>
  input.slice(Math.max(index - 50, 0), index + found.length + 10).replaceAll(/\s+/g, ' ');

export function clockFaults(): string[] {
  const text = textOf(
    document.body,
    (each) => each.matches(`${QUOTED}, ${ZONE_PICKER}`) || isInUtcColumn(each),
  ).replaceAll(UTC_BEFORE_LOCAL, '');
  const wrong = [
    ...excerpts(text.replaceAll('\u00a0', ' '), TIME_WITH_ZONE).filter(
      ([time]) => !time.endsWith(ZONE_LABEL),
    ),
    ...excerpts(text, TIME_ON_ANOTHER_CLOCK),
  ];
  return wrong.map((each) => `a time is not in the page's zone: ${around(each)}`);
}

/** Searches the markup, because a broken number in a style or a path draws nothing. */
export const valueFaults = (): string[] =>
  excerpts(document.body.innerHTML, BROKEN_VALUE).map((each) => `a value is broken: ${around(each)}`);

export function errorFaults(): string[] {
  const texts = [
    document.title,
    ...[...document.querySelectorAll('h1, [role=alert]')].map((each) => each.textContent),
  ];
  return [
    ...(document.querySelector('main') === null ? ['the page is empty'] : []),
    ...texts.filter((text) => ERROR_TITLE.test(text)).map((text) => `the page shows an error: ${text}`),
  ];
}
