import { type Assert, type Evidence, isFlapping } from '../evidence.ts';
import { RECOVERY_MS, RESTART_LOOP_MS, STABLE_MS } from '../tolerances.ts';
import { type View, staleParts } from '../views.ts';

/** After the final repair, the verdict is OK, all data is fresh and no incident stays open. */
export function everythingRecovers({ views, incidents, log }: Evidence, assert: Assert): void {
  // A run ends before these deadlines if everything has recovered.
  const viewAfter = (extraMs: number): View | undefined =>
    views.find(({ atMs }) => atMs >= log.repairedAtMs + RECOVERY_MS + extraMs) ?? views.at(-1);
  const loopMs = views.some(({ digest }) => digest.includes('instance-restart-loop')) ? RESTART_LOOP_MS : 0;
  const view = viewAfter(loopMs);
  const settled = viewAfter(incidents.some(isFlapping) ? STABLE_MS : loopMs);
  if (view === undefined || settled === undefined)
    throw new Error('Rollcall never responded during the run.');
  const { atMs, verdict, digest } = view;
  assert(verdict.level === 'ok', `not-ok/${verdict.reasons[0]?.code}`, atMs, `the verdict is "${digest}"`);
  const stale = staleParts(view);
  assert(stale.length === 0, 'stale', atMs, `not fresh: ${stale.join(', ')}`);
  const open = settled.snapshot.incident ?? incidents.find(({ endedAtMs }) => endedAtMs === null);
  assert(open === undefined, 'still-open', settled.atMs, `"${open?.title}" is still open`);
}
