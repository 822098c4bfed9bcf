import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Assert, Evidence } from '../evidence.ts';
import { framesShowing } from '../lapse.ts';
import { between, seconds, spansWhere } from '../spans.ts';
import { AFTERMATH_MS, ALERT_MS, LONGER_DELAYS_MS, POLL_MS } from '../tolerances.ts';
import type { View } from '../views.ts';

/** The votes and heartbeats that a maintenance run interrupts are part of that work. */
function isUnplanned(record: ProblemRecord, { snapshot: { problems = [] } }: View): boolean {
  const { level, planned, state, end, causedBy } = record;
  const isOfWork = problems.some((each) => each.key === causedBy && each.planned);
  return level !== 'notice' && !planned && !isOfWork && state === 'present' && end === undefined;
}

/** A consequence first waits for its cause, which can end just before it would have been notified. */
function delayOf({ code, causedBy }: ProblemRecord): number {
  if (causedBy === undefined) return ALERT_MS + (LONGER_DELAYS_MS[code] ?? 0);
  return ALERT_MS + (['few-voters', 'no-leader', 'all-offline'].includes(code) ? AFTERMATH_MS : ALERT_MS);
}

/** An unplanned problem that Rollcall itself shows has an incident once it has outlasted its delay. */
export function problemsHaveIncidents({ frames, views }: Evidence, assert: Assert): void {
  const shown = (view: View): ProblemRecord[] =>
    (view.snapshot.problems ?? []).filter((record) => isUnplanned(record, view));
  // The delay starts again with Rollcall.
  for (const run of Map.groupBy(views, ({ snapshot }) => snapshot.watchedSinceMs).values())
    for (const key of new Set(run.flatMap(shown).map((record) => record.key))) {
      const find = (view: View): ProblemRecord | undefined => shown(view).find((each) => each.key === key);
      for (const { fromMs, toMs } of spansWhere(run, (view) => find(view) !== undefined)) {
        const during = between(run, fromMs, toMs);
        const records = during.flatMap((view) => find(view) ?? []);
        const dueMs = fromMs + Math.max(...records.map(delayOf)) + POLL_MS;
        const due = during.filter(({ atMs }) => atMs >= dueMs);
        if (due.length === 0) continue;
        const silent = due.filter(({ snapshot }) => snapshot.incident === undefined);
        const atMs = silent[0]?.atMs ?? dueMs;
        const detail = `${key} has lasted ${seconds(atMs - fromMs)} without an incident`;
        assert(silent.length === 0, `no-incident/${records[0]?.code}`, atMs, detail, () =>
          framesShowing(frames, silent),
        );
      }
    }
}
