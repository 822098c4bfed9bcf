import { expect, test as base } from '@playwright/test';
import { collectBrowserErrors } from '../fixtures/browser-errors.ts';
import { openMonth } from '../fixtures/month/open-month.ts';
import { type Memory, withoutJit, memoryOf } from '../fixtures/month/memory.ts';
import { type Month, serveMonth } from '../fixtures/month/serve-month.ts';
import { wallOf } from '../fixtures/wall.ts';

base.use({ viewport: { width: 1920, height: 1080 } });

const HOUR_MS = 60 * 60_000;
/**
 * Ten times the event rate of a real month, so that every list reaches its maximum length in the first hours.
 */
const EVENTFUL = 10;
/**
 * Allowed growth after the first hours: 20 to 30 bytes per stream frame, and less than one object per stream.
 */
const BOUNDS = { heapBytes: 300_000, nodes: 60, listeners: 10, documents: 0, frames: 0 };

const test = base.extend<{ month: Month }>({
  // Setting `launchOptions` would put this test in its own worker, which starts only after all others finish.
  async context({ playwright }, use) {
    const browser = await playwright.chromium.launch(withoutJit);
    await use(await browser.newContext());
    await browser.close();
  },

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads from the pattern what a fixture depends on
  async month({}, use) {
    const month = await serveMonth({
      clusters: [
        { key: 'alpha', members: 8, seed: 1, eventful: EVENTFUL },
        { key: 'beta', members: 8, seed: 2, eventful: EVENTFUL },
      ],
      beatMs: 10_000,
    });
    await use(month);
    await month.close();
  },
});

test('a long-running wall does not leak memory', async ({ context, month }, testInfo) => {
  // The test processes about 30,000 frames.
  const complaints = collectBrowserErrors(context, true);
  const startMs = month.nowMs();
  const wall = await openMonth(context, month, '/wall?rotate=5m');

  /** Returns the minimum of the samples at these hours, because memory use varies with the wall's content. */
  const minMemoryAt = async (hours: readonly number[]): Promise<Memory> => {
    const all: Memory[] = [];
    for (const hour of hours) {
      await wall.until(startMs + hour * HOUR_MS);
      all.push(await memoryOf(wall.session));
    }
    const least = (of: (memory: Memory) => number): number => Math.min(...all.map(of));
    return {
      heapBytes: least(({ heapBytes }) => heapBytes),
      nodes: least(({ nodes }) => nodes),
      listeners: least(({ listeners }) => listeners),
      documents: least(({ documents }) => documents),
      frames: least(({ frames }) => frames),
    };
  };

  const early = await minMemoryAt([7, 7.3, 7.6, 8, 8.3, 8.6]);
  const before = { ...month.counts };
  const late = await minMemoryAt([20, 20.3, 20.6, 21, 21.3, 21.6]);

  const { frames, streams, restarts, changes } = month.counts;
  const description = JSON.stringify({ early, late, ...month.counts });
  testInfo.annotations.push({ type: 'held', description });
  // Check that there was enough activity to expose a leak.
  expect(frames - before.frames).toBeGreaterThan(14_000);
  expect(streams - before.streams).toBeGreaterThan(50);
  expect(changes - before.changes).toBeGreaterThan(200);
  expect(restarts - before.restarts).toBe(1);
  await expect(wallOf(wall.page).verdict).toContainText(/alpha|beta/);

  for (const what of ['heapBytes', 'nodes', 'listeners', 'documents', 'frames'] as const)
    expect(late[what] - early[what], `${what}: ${description}`).toBeLessThanOrEqual(BOUNDS[what]);
  expect(complaints).toEqual([]);
});
