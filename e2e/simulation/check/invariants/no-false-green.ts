import type { Assert, Evidence } from '../evidence.ts';
import { tagOf } from '../outages.ts';
import { between, seconds, spansWhere } from '../spans.ts';
import { FRESH_MS, TICK_MS } from '../tolerances.ts';

/** The verdict is not OK once an unplanned outage has outlasted its detection time. */
export function noFalseGreen(evidence: Evidence, assert: Assert): void {
  for (const outage of evidence.outages) {
    const { unplanned, dueMs, label } = outage;
    if (unplanned === null || dueMs === Infinity) continue;
    const green = between(evidence.views, dueMs, unplanned.toMs).find(
      ({ verdict }) => verdict.level === 'ok',
    );
    const atMs = green?.atMs ?? dueMs;
    assert(
      !green,
      `green/${tagOf(outage)}`,
      atMs,
      `OK ${seconds(atMs - unplanned.fromMs)} after ${label} failed`,
    );
  }
  admitsWhatItMissed(evidence, assert);
}

function admitsWhatItMissed({ setup, frames, views, report }: Evidence, assert: Assert): void {
  for (const { fromMs, toMs } of spansWhere(frames, ({ view }) => view === null)) {
    if (toMs - fromMs <= FRESH_MS) continue;
    const isGap = between(frames, fromMs + TICK_MS, toMs - TICK_MS).every(({ atMs }) =>
      report.trails.blind.some((gap) => gap.fromMs <= atMs && atMs <= (gap.toMs ?? Infinity)),
    );
    assert(isGap, 'hidden-gap', fromMs, `no data gap covers Rollcall's stop of ${seconds(toMs - fromMs)}`);
  }
  if (setup.access !== 'restricted') return;
  const claim = views.find(({ snapshot }) => snapshot.rings.instances.status === 'ok');
  assert(
    !claim,
    'hidden-access',
    claim?.atMs ?? 0,
    'instances are shown as monitored without access to them',
  );
}
