import { type Assert, type Evidence, incidentsOf, isCoveredAt } from '../evidence.ts';
import { untilTold } from '../lapse.ts';
import { isWatched } from '../observability.ts';
import { earliestEndMs, tagOf } from '../outages.ts';
import { seconds } from '../spans.ts';
import { TICK_MS } from '../tolerances.ts';

/** No incident resolves while anything that it took down is still down, or has an end before that recovery. */
export function resolvedMeansRecovered(evidence: Evidence, assert: Assert): void {
  for (const outage of evidence.outages) {
    const { unplanned, instance, label } = outage;
    if (unplanned === null) continue;
    const tag = `still-down/${tagOf(outage)}${instance && !isWatched(instance) ? '-unwatched' : ''}`;
    for (const { endedAtMs, history, title } of incidentsOf(evidence, outage)) {
      if (endedAtMs === null || endedAtMs < unplanned.fromMs) continue;
      const atMs = history.findLast(({ kind }) => kind === 'resolved')?.atMs ?? endedAtMs;
      const isDown = evidence.frames.some((frame) => frame.atMs >= atMs && frame.atMs < unplanned.toMs);
      assert(!isDown, tag, atMs, `"${title}" resolved while ${label} was still down`, () =>
        untilTold(
          evidence.frames,
          { fromMs: atMs, toMs: unplanned.toMs },
          (nowMs) => nowMs > atMs && isCoveredAt(evidence, outage, nowMs),
        ),
      );
      if (isDown) continue;
      const earlyMs = earliestEndMs(evidence.frames, outage, unplanned.toMs) - endedAtMs;
      const detail = `"${title}" ends ${seconds(earlyMs)} before ${label} recovered`;
      assert(earlyMs <= TICK_MS, `ends-early/${tagOf(outage)}`, endedAtMs, detail);
    }
  }
}
