import type { Assert, Evidence } from '../evidence.ts';
import { framesShowing } from '../lapse.ts';
import { type Frame, canReadInstance } from '../observability.ts';
import { type Outage, tagOf } from '../outages.ts';
import { namesIn } from '../records.ts';
import { type Span, between, during, endOfWait, seconds, spansWhere } from '../spans.ts';
import { FRESH_MS, INSTANCE_POLL_MS, TICK_MS } from '../tolerances.ts';
import type { View } from '../views.ts';

/** Once an unplanned outage has outlasted its detection time, the verdict is not OK and an instance is named. */
export function noFalseGreen(evidence: Evidence, assert: Assert): void {
  for (const outage of evidence.outages) {
    if (outage.unplanned === null) continue;
    if (!outage.isNotice) isNotOk(evidence, outage, outage.unplanned, assert);
    if (outage.kind === 'instance') isNamed(evidence, outage, assert);
  }
  admitsWhatItMissed(evidence, assert);
}

function isNotOk({ frames, views }: Evidence, outage: Outage, unplanned: Span, assert: Assert): void {
  // Doubt about a watched instance is not OK either, so this deadline applies even if it cannot be read.
  const doubtMs = endOfWait(during(frames, unplanned), ({ view }) =>
    view && outage.kind === 'instance' ? INSTANCE_POLL_MS + FRESH_MS : null,
  );
  const dueMs = Math.min(outage.dueMs, doubtMs);
  if (dueMs === Infinity) return;
  const greens = between(views, dueMs, unplanned.toMs).filter(({ verdict }) => verdict.level === 'ok');
  const [green] = greens;
  const atMs = green?.atMs ?? dueMs;
  const detail = `OK ${seconds(atMs - unplanned.fromMs)} after ${outage.label} failed`;
  assert(!green, `green/${tagOf(outage)}`, atMs, detail, () =>
    framesShowing(during(frames, unplanned), greens),
  );
}

/** Another problem can keep the verdict from being OK, and an instance that is not watched never changes it. */
function isNamed({ frames, views }: Evidence, outage: Outage, assert: Assert): void {
  const { label, names, dueMs, unplanned } = outage;
  const due = between(views, dueMs, unplanned?.toMs ?? 0);
  const [view] = due;
  if (!view || !between(frames, dueMs, view.atMs + TICK_MS).every((frame) => canReadInstance(frame, label)))
    return;
  const isListed = ({ snapshot }: View): boolean =>
    (snapshot.problems ?? [])
      .filter(({ end }) => end === undefined)
      .flatMap((problem) => [problem.subject.name, ...namesIn(problem, 'pending')])
      .some((name) => names.includes(name ?? ''));
  const misled = (): Frame[] =>
    framesShowing(
      during(frames, unplanned),
      due.filter((each) => !isListed(each)),
    ).filter((frame) => canReadInstance(frame, label));
  assert(isListed(view), `unnamed/${tagOf(outage)}`, view.atMs, `no problem names ${label}`, misled);
}

function admitsWhatItMissed({ setup, frames, views, report, review }: Evidence, assert: Assert): void {
  for (const { fromMs, toMs } of spansWhere(frames, ({ view }) => view === null)) {
    if (toMs - fromMs <= FRESH_MS) continue;
    const hidden = between(frames, fromMs + TICK_MS, toMs - TICK_MS).filter(
      ({ atMs }) => !report.trails.blind.some((gap) => gap.fromMs <= atMs && atMs <= (gap.toMs ?? Infinity)),
    );
    const detail = `no data gap covers Rollcall's stop of ${seconds(toMs - fromMs)}`;
    assert(hidden.length === 0, 'hidden-gap', fromMs, detail, () => hidden);
  }
  if (setup.access === 'projects')
    assert(
      review.instanceAccess !== 'all',
      'hidden-access',
      review.toMs,
      'the report claims to cover all projects',
    );
  if (setup.access !== 'restricted') return;
  const claim = views.find(({ snapshot }) => snapshot.rings.instances.status === 'ok');
  assert(
    !claim,
    'hidden-access',
    claim?.atMs ?? 0,
    'instances are shown as monitored without access to them',
  );
}
