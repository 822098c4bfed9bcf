import type { Locator } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { LAPTOP, LONG_NAMES, longName } from '../fixtures/long-names.ts';

test.use({ ...LONG_NAMES, settings: { alerts: { after: '1s' } } });

const FAILED = longName(2);
const HEALTHY = 'All 4 members are online';

const topOf = async (part: Locator): Promise<number> => Math.round((await part.boundingBox())?.y ?? NaN);
const heightOf = async (part: Locator): Promise<number> =>
  Math.round((await part.boundingBox())?.height ?? NaN);

test('the table moves up only at the recovery and at the end of the incident', async ({
  board,
  page,
  sim,
}) => {
  const incident = board.verdict.getByRole('link', { name: 'View incident' });
  await board.open();
  await expect(board.verdict).toContainText('instances are running');
  await sim.control.kill(FAILED);
  await expect(incident).toBeVisible();
  await expect(page.getByRole('region', { name: 'Activity in the last 7 days' })).toBeVisible();
  const rises = await page.evaluateHandle<string[]>(`{
    const rises = [];
    let last = 0;
    new MutationObserver(() => {
      const top = Math.round(document.querySelector('table').getBoundingClientRect().top);
      const { innerText } = document.querySelector('[aria-label=Verdict]');
      const phase = !innerText.includes('OK · ') ? 'fault' : innerText.includes('View incident') ? 'recovered' : 'closed';
      if (top < last) rises.push(phase);
      last = top;
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    rises;
  }`);
  await sim.control.start(FAILED);
  await expect(board.title).toHaveText(HEALTHY);
  await expect(incident).toBeHidden();
  // The sentence about the open incident takes a line.
  expect(await rises.jsonValue()).toEqual(['recovered', 'closed']);
});

test.describe('while the incident outlasts the fault', () => {
  test.use({ settings: { alerts: { after: '10s' } } });

  test('Acknowledge stays in place at the recovery', async ({ board, sim }) => {
    const acknowledge = board.verdict.getByRole('button', { name: 'Acknowledge' });
    await board.open();
    await sim.control.kill(FAILED);
    await expect(board.statusCell(FAILED)).toContainText('Offline');
    const box = await acknowledge.boundingBox();
    await sim.control.start(FAILED);
    await expect(board.title).toHaveText(HEALTHY);
    expect(await acknowledge.boundingBox()).toEqual(box);
  });
});

test('a passing long text leaves half of a phone for the members', async ({ board, page, sim }) => {
  await page.setViewportSize({ width: 390, height: 1200 });
  await board.open();
  await sim.control.kill(FAILED);
  await expect(board.verdict.getByRole('button', { name: 'Acknowledge' })).toBeVisible();
  await page.evaluate(
    `document.querySelector('[aria-label=Verdict]').append(window.passing = new Text('word '.repeat(300)))`,
  );
  expect(await heightOf(board.verdict)).toBeGreaterThan(600);
  await page.evaluate('passing.remove()');
  await expect.poll(() => heightOf(board.verdict)).toBe(600);
});

for (const nameOf of [longName, (number: number) => `node-${number}`]) {
  test.describe(`with names like ${nameOf(1)}`, () => {
    test.use({ plans: { prod: { memberNames: [1, 2, 3].map(nameOf) } } });

    test('a disabled arrow takes the place of the link at each end', async ({ board, page }) => {
      const arrows = page.getByRole('navigation', { name: 'Other members' });
      for (const name of ['Previous member', 'Next member']) {
        await page.goto(`/clusters/prod/members/${nameOf(2)}`);
        await board.started();
        await page.evaluate('document.fonts.ready');
        const link = arrows.getByRole('link', { name });
        const box = await link.boundingBox();
        await link.click();
        await expect.poll(() => arrows.getByRole('button', { disabled: true }).boundingBox()).toEqual(box);
      }
    });
  });
}

test('the band gives back the space of closed evidence and of a narrower window', async ({
  board,
  page,
  sim,
}) => {
  await board.open();
  await sim.control.kill(FAILED);
  await expect(board.statusCell(FAILED)).toContainText('Offline');
  await expect(board.verdict.getByRole('button', { name: 'Acknowledge' })).toBeVisible();
  // This notice comes late, and the band counts it.
  await expect(page.getByRole('region', { name: 'Worth a look' })).toContainText('is in Error');
  const height = () => heightOf(board.verdict);
  const held = await height();
  await board.showEvidence();
  await expect.poll(height).toBeGreaterThan(held);
  await board.showEvidence();
  await expect.poll(height).toBe(held);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(height).toBeGreaterThan(held);
  await page.setViewportSize(LAPTOP);
  await expect.poll(height).toBeLessThanOrEqual(held);
});

test("a failed member's band fits 1280x720, and its neighbor does not inherit the height", async ({
  board,
  page,
  sim,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`/clusters/prod/members/${FAILED}`);
  await board.started();
  await sim.control.kill(FAILED);
  const headline = board.verdict.getByRole('heading');
  await expect(headline).toContainText('is not running');
  await expect(board.verdict.getByRole('button', { name: 'Acknowledge' })).toBeVisible();
  expect(await heightOf(headline), 'one line').toBeLessThan(40);
  const commands = board.verdict.getByText('sudo systemctl start');
  expect(await topOf(commands.nth(0))).toBe(await topOf(commands.nth(1)));
  const held = await heightOf(board.verdict);
  await page.getByRole('link', { name: /^Next member/ }).click();
  await expect.poll(() => heightOf(board.verdict)).toBeLessThan(held);
});

test('the band states an evacuation once', async ({ board, sim }) => {
  await board.open();
  await sim.control.evacuate(FAILED);
  await expect(board.title).toContainText(`${FAILED} is evacuated`);
  await expect(board.verdict.getByText('has been evacuated')).toBeHidden();
  await board.showEvidence();
  await expect(board.verdict.getByText('has been evacuated')).toBeVisible();
});

test('the band shrinks after an outage while a member stays evacuated', async ({ board, sim }) => {
  await board.open();
  await sim.control.evacuate(longName(4));
  await expect(board.title).toContainText('is evacuated');
  await sim.control.kill(FAILED);
  await expect(board.verdict.getByRole('button', { name: 'Acknowledge' })).toBeVisible();
  const held = await heightOf(board.verdict);
  await sim.control.start(FAILED);
  await expect(board.title).toContainText('is evacuated');
  await expect.poll(() => heightOf(board.verdict)).toBeLessThan(held);
});
