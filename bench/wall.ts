/** Checks a wall display for memory leaks by playing simulated hours to it as fast as it can follow. */

import { serveMonth } from '../e2e/fixtures/month/serve-month.ts';
import { startBrowser } from './actors/browser.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { type Memory, memoryOf } from './page/memory.ts';
import { openMonth } from './page/open-month.ts';

const HOUR_MS = 60 * 60_000;
/** Ten times the event rate of a real month, so that every list is full after `FULL_AFTER_HOURS`. */
const EVENTFUL = 10;
const FULL_AFTER_HOURS = 7;
/** Allowed growth in 13 hours: 20 to 30 bytes per stream frame, and less than one object per stream. */
const MAX_GROWTH: Memory = { heapBytes: 300_000, nodes: 60, listeners: 10, documents: 0, frames: 0 };
const METRICS = ['heapBytes', 'nodes', 'listeners', 'documents', 'frames'] as const;
/** Compiled code counts toward the heap, and its timing depends on machine load. */
const WITHOUT_JIT = '--js-flags=--no-opt --no-maglev --no-sparkplug';

await runBenchmark({
  name: 'wall',
  summary: 'Memory growth of a wall display that rotates between two eventful clusters.',
  option: ['hours', 13],
  async measure(hours, scope, progress): Promise<BenchmarkResults> {
    const browser = await startBrowser(scope, [WITHOUT_JIT]);
    const clusters = ['alpha', 'beta'].map((key, index) => ({
      key,
      members: 8,
      seed: index + 1,
      eventful: EVENTFUL,
    }));
    const month = scope.own(await serveMonth({ clusters, beatMs: 10_000 }));
    const context = scope.own(await browser.newContext({ viewport: { width: 1920, height: 1080 } }));
    const errors: Error[] = [];
    context.on('weberror', (event) => errors.push(event.error()));
    const startMs = month.nowMs();
    const wall = await openMonth(context, month, '/wall?rotate=5m');

    const samplesFrom = async (hour: number): Promise<Memory[]> => {
      const samples: Memory[] = [];
      for (const offset of [0, 0.3, 0.6, 1, 1.3, 1.6]) {
        await wall.until(startMs + (hour + offset) * HOUR_MS);
        samples.push(await memoryOf(wall.session));
      }
      progress(`hour ${hour}: ${figure(month.counts.frames)} frames`);
      return samples;
    };
    const early = await samplesFrom(FULL_AFTER_HOURS);
    const late = await samplesFrom(FULL_AFTER_HOURS + hours);
    if (errors.length > 0) throw new AggregateError(errors, 'the page threw errors');

    const { frames, streams, restarts, changes } = month.counts;
    return {
      budgets: METRICS.map((metric) => {
        // Memory use varies with the wall's content, so compare the minimums.
        const least = (samples: readonly Memory[]): number =>
          Math.min(...samples.map((each) => each[metric]));
        const growth = least(late) - least(early);
        return {
          metric: `${metric}: growth in ${hours} h`,
          budget: `at most ${figure(MAX_GROWTH[metric])}`,
          measured: growth <= 0 ? 'none' : figure(growth),
          met: growth <= MAX_GROWTH[metric],
        };
      }),
      notes: [
        `Stream frames: ${frames}. Changes: ${changes}. Streams: ${streams}. Proxy restarts: ${restarts}.`,
      ],
    };
  },
});
