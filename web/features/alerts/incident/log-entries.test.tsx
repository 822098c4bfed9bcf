import { expect, it } from 'vitest';
import { note } from '~domain/testing/history.ts';
import { MINUTE } from '~domain/testing/snapshots.ts';
import type { ReviewLogEntry } from '~wire/review.ts';
import { incidentOf } from '#web/testing/incidents.ts';
import { renderHtml, renderText } from '#web/testing/render-component.tsx';
import { type LogLinks, earlierEntry, historyEntry, noteEntry } from './log-entries.tsx';

const LINKS: LogLinks = { time: (atMs) => `minute ${atMs / MINUTE}`, pathOf: () => '/' };

function bodyOf(change: Partial<ReviewLogEntry>) {
  const entry = {
    atMs: 8 * MINUTE,
    witnessed: true,
    visibleAtMs: 0,
    level: null,
    text: 'db changed',
    problems: [],
  };
  return earlierEntry({ ...entry, ...change }, incidentOf('a1', 10 * MINUTE, null), LINKS).body;
}

it('gives the bounds of an edit that was not observed', () => {
  expect(renderText(bodyOf({ witnessed: false, afterMs: MINUTE }))).toMatch(
    /between minute 1 .*2 min to 9 min/,
  );
});

it('has a button only for differences that are shortened, and prints them in full', () => {
  const html = renderHtml(bodyOf({ parts: [{ text: 'a and 1 more', difference: true, full: 'a, <b>' }] }));
  expect(html).toMatch(/<button[^>]*aria-expanded="false"/);
  expect(html).toMatch(/print:inline">a, &lt;b&gt;</);
  expect(renderHtml(bodyOf({ parts: [{ text: 'a', difference: true }] }))).not.toContain('<button');
});

it("gives the end of a silence on the page's clock, and leaves its reason as written", () => {
  const text = 'A silence withholds the messages until 00:09:00 UTC: h2 is offline. Reason: "00:05:00 UTC"';
  const { body } = historyEntry({ atMs: MINUTE, kind: 'silenced', text }, LINKS);
  expect(renderText(body)).toMatch(/until minute 9: .*00:05:00 UTC/);
});

it.each([
  [1, 'Note by ben'],
  [2, 'Note, last edited by ben'],
])('names the author of revision %i of a note', (revision, text) => {
  const { body } = noteEntry({ ...note(MINUTE, null), revision, author: 'ben' }, '/', null);
  expect(renderText(body)).toBe(text);
});
