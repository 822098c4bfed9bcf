import { expect, test } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';

test.use({ plans: { prod: { members: 3, speed: 10 } }, beatMs: 500 });

const SLOW_MS = 1300;

test(
  'a member slower than its baseline is flagged on the overview, timeline and wall',
  { tag: '@slow' },
  async ({ board, page, rollcall, sim }) => {
    await board.open(WITH_PROBES);
    await expect(board.cell('node-3', 'Reachable')).toHaveText(/^[\d.]+ ms$/);
    // The baseline is the mean latency. Wait until slow responses at startup no longer inflate it.
    const latencies = new Map<number, number>();
    await expect
      .poll(async () => {
        const { observedAtMs, latencyMs } = (await rollcall.cluster('prod')).snapshot.members[2]?.probe ?? {};
        if (observedAtMs && latencyMs) latencies.set(observedAtMs, latencyMs);
        const sumMs = [...latencies.values()].reduce((sum, each) => sum + each, 0);
        return latencies.size < 3 || sumMs / latencies.size > SLOW_MS / 20;
      }, 'what is usual is not known yet')
      .toBe(false);
    await sim.control.slow('node-3', SLOW_MS);
    await expect(board.cell('node-3', 'Reachable')).toHaveText(/^\d\.\d susually [\d.]+ ms$/);
    await expect(page.getByRole('region', { name: 'Worth a look' })).toContainText(
      /node-3 is slow to respond: .* usually [\d.]+ m?s\./,
    );
    await expect(board.names.first()).toHaveText('node-3');

    await page.goto('/clusters/prod/timeline?range=15m&as=table');
    await expect(page.getByRole('table', { name: 'Timeline' })).toContainText('reachable, slow');
    await page.goto('/wall/prod');
    await expect(page.getByRole('main')).toContainText(/but slow \(\d\.\d s\)/);

    await sim.control.slow('node-3', 0);
    await expect(page.getByRole('main')).not.toContainText('slow');
  },
);
