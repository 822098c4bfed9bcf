import type { Page } from '@playwright/test';
import type { IncidentEvent } from '../clusters/incident.ts';
import { applyVariant, capture, WIDE_DARK } from './capture.ts';
import { CLUSTER } from './environment.ts';

/** The quiet period shown before the incident. */
const QUIET_MS = 60_000;
/** Time for the queries and lazy chunks that follow hydration. */
const QUERIES_MS = 3000;

export type Incident = { beganAtMs: number; endedAtMs: number; events: readonly IncidentEvent[] };

/** Takes the review screenshots of an incident that is already recorded. */
export async function captureIncident(page: Page, url: string, incident: Incident): Promise<void> {
  const { beganAtMs, endedAtMs, events } = incident;
  const home = `${url}/clusters/${CLUSTER}`;
  const find = (word: string, nth = 0): IncidentEvent => {
    const found = events.filter((each) => each.word === word)[nth];
    if (found === undefined) throw new Error(`the incident has no ${word} event`);
    return found;
  };
  const hangs = find('silent');
  const crash = find('silent', 1);
  const crashSeen = events.find(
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

  await visit(`${url}/incidents`, /Incidents/);
  const incidentPath = await page.locator('main a[href^="/incidents/"]').last().getAttribute('href');
  await visit(`${url}${incidentPath}`, /./);
  await page.getByRole('list', { name: 'Impact' }).waitFor();
  await page.getByRole('img', { name: /^Response time/ }).waitFor();
  await capture(page, 'review-incident.png', false);
  await visit(`${timeline}&${query({ sel: marked })}`, /Timeline/);
  await page.getByRole('list', { name: 'Summary of events' }).waitFor();
  await capture(page, 'review-timeline.png', false);
  const ends = { from: isoOf(crash.atMs - 1000), to: isoOf(crashSeen.atMs + 5000) };
  await visit(`${home}/compare?${query(ends)}`, /./);
  await capture(page, 'review-compare.png', false);
}

/** The scripts load after the first frame, so the network is briefly idle before hydration. */
async function waitUntilLoaded(page: Page): Promise<void> {
  await page.locator('html[data-started]').waitFor({ state: 'attached' });
  await page.waitForTimeout(QUERIES_MS);
}

const isoOf = (atMs: number): string => new Date(Math.round(atMs)).toISOString();

const query = (values: Record<string, string>): string => new URLSearchParams(values).toString();
