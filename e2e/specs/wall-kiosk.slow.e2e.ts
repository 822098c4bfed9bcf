import { chromium } from '@playwright/test';
import { expect, test as base } from '../fixtures.ts';
import { fullBrowser } from '../fixtures/full-browser.ts';
import { type Kiosk, startKiosk } from '../fixtures/kiosk.ts';
import { wallOf } from '../fixtures/wall.ts';

const WELL = 'All 3 members are online and reachable. Instances are not monitored.';

type Start = (path: string) => Promise<Kiosk>;

const test = base.extend<{ start: Start }>({
  async start({ rollcall }, use) {
    const kiosks: Kiosk[] = [];
    await use(async (path) => {
      const program = fullBrowser.executablePath ?? chromium.executablePath();
      const kiosk = await startKiosk(program, `${rollcall.url}${path}`);
      kiosks.push(kiosk);
      return kiosk;
    });
    for (const kiosk of kiosks) await kiosk.close();
  },
});

test('a kiosk started as documented shows a full-screen wall with sound allowed', async ({ start }) => {
  const kiosk = await start('/wall?sound=on&scale=1.2');
  await expect.poll(() => kiosk.titles()).toEqual([expect.stringMatching(/^● OK\b/)]);
  const page = await kiosk.attach();
  const { title, age } = wallOf(page);
  await expect(title).toHaveText(WELL);
  await expect(age).toContainText(/^live · \d s old/);
  await expect(page.getByText('The browser has blocked sound')).toHaveCount(0);
  // The page fills the screen.
  expect(await page.evaluate('[innerWidth, innerHeight]')).toEqual([1920, 1080]);
});

test('a kiosk started before Rollcall connects automatically', async ({ rollcall, start }) => {
  await rollcall.kill();
  const kiosk = await start('/wall');
  // Attaching before the browser has shown a page would hang.
  await expect.poll(() => kiosk.titles()).toEqual(['127.0.0.1']);
  const page = await kiosk.attach();
  await expect(page.getByText('ERR_CONNECTION_REFUSED')).toBeVisible();
  await rollcall.start();
  // The browser retries after 1, 5 and 30 seconds.
  await expect(wallOf(page).title).toHaveText(WELL);
});
