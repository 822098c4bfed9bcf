import type { Page } from '@playwright/test';
import type { IncidentEvent } from '../clusters/incident.ts';
import { applyVariant, capture, type ScreenshotVariant, WIDE_DARK } from './capture.ts';
import { CLUSTER } from './environment.ts';

/** The quiet period shown before the incident. */
const QUIET_MS = 60_000;
/** Time for the queries and lazy chunks that follow hydration. */
const QUERIES_MS = 3000;
/** An A4 page at 96 dpi. */
const A4: ScreenshotVariant = { colorScheme: 'light', width: 794, height: 1123 };

export type Incident = { beganAtMs: number; endedAtMs: number; happenings: readonly IncidentEvent[] };

/** Takes the review screenshots of an incident that is already recorded. */
export async function captureIncident(page: Page, url: string, incident: Incident): Promise<void> {
  const { beganAtMs, endedAtMs, happenings } = incident;
  const home = `${url}/clusters/${CLUSTER}`;
  const find = (word: string, nth = 0): IncidentEvent => {
    const found = happenings.filter((each) => each.word === word)[nth];
    if (found === undefined) throw new Error(`the incident has no ${word} event`);
    return found;
  };
  const hangs = find('silent');
  const crash = find('silent', 1);
  const crashSeen = happenings.find(
    ({ kind, member, word }) => kind === 'status' && member === crash.member && word === 'Offline',
  );
  if (crashSeen === undefined) throw new Error('the leader was never reported Offline');
  const all = { from: isoOf(beganAtMs - QUIET_MS), to: isoOf(endedAtMs) };
  const marked = `${isoOf(hangs.atMs - 5000)}..${isoOf(find('Online', 1).atMs + 5000)}`;
  const timeline = `${home}/timeline?${query(all)}`;
  await applyVariant(page, WIDE_DARK);
  const visit = async (address: string, what: RegExp): Promise<void> => {
    await page.goto(address);
    await page.getByRole('heading', { level: 1, name: what }).waitFor();
    await waitUntilLoaded(page);
  };

  await visit(`${home}?${query({ at: isoOf(crashSeen.atMs + 5000) })}`, /./);
  await capture(page, 'review-1-moment.png', false);
  await visit(timeline, /Timeline/);
  await capture(page, 'review-2-timeline.png', false);
  await visit(`${timeline}&${query({ sel: marked })}`, /Timeline/);
  await page.getByRole('list', { name: 'Summary of events' }).waitFor();
  await capture(page, 'review-3-marked.png', true);
  await visit(`${home}?${query({ at: isoOf(crash.atMs - 1000) })}`, /./);
  await capture(page, 'review-4-before.png', false);
  await visit(`${home}/members/${crash.member ?? ''}?${query({ at: isoOf(crashSeen.atMs + 5000) })}`, /./);
  await capture(page, 'review-5-member.png', false);
  const ends = { from: isoOf(crash.atMs - 1000), to: isoOf(crashSeen.atMs + 5000) };
  await visit(`${home}/compare?${query(ends)}`, /./);
  await capture(page, 'review-6-compare.png', false);

  await visit(`${home}?${query({ at: isoOf((find('stopped').atMs + find('started').atMs) / 2) })}`, /./);
  await capture(page, 'review-7-blind.png', false);

  await visit(`${timeline}&${query({ sel: marked })}`, /Timeline/);
  await page.getByRole('button', { name: 'Add note' }).click();
  await page.getByRole('textbox', { name: 'Note text (Markdown)' }).fill(noteOf(crash.member ?? ''));
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.getByRole('list', { name: 'Notes in chronological order' }).waitFor();
  await page.getByRole('region', { name: 'Notes' }).scrollIntoViewIfNeeded();
  await capture(page, 'review-8-note.png', false);
  await visit(timeline, /Timeline/);
  await page.getByRole('region', { name: 'Availability' }).scrollIntoViewIfNeeded();
  await capture(page, 'review-9-availability.png', false);

  await applyVariant(page, A4);
  await page.emulateMedia({ media: 'print' });
  // Simulate the printer's margins, and scroll to the first page.
  await page.getByRole('article').evaluate((report: { style: { padding: string } }) => {
    report.style.padding = '14mm 13mm';
  });
  await page.evaluate('scrollTo(0, 0)');
  await capture(page, 'review-10-report.png', false);
}

/** The scripts load after the first frame, so the network is briefly idle before hydration. */
async function waitUntilLoaded(page: Page): Promise<void> {
  await page.waitForFunction(() => Reflect.get(globalThis, 'pressedEarly') === null);
  await page.waitForTimeout(QUERIES_MS);
}

const isoOf = (atMs: number): string => new Date(Math.round(atMs)).toISOString();

const query = (values: Record<string, string>): string => new URLSearchParams(values).toString();

const noteOf = (member: string): string =>
  `**${member}** lost power: a breaker in hall C, see the log of the building.\n\n- moved its feed to the second circuit\n- next: find out why nobody was paged`;
