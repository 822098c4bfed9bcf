import { type Assert, type Evidence, isFlapping } from '../evidence.ts';
import { receivesEvents } from '../observability.ts';
import { spanOf } from '../records.ts';
import { RECOVERY_MS, RESTART_LOOP_MS, STABLE_MS } from '../tolerances.ts';
import { type View, staleParts } from '../views.ts';

/** After the final repair, the verdict is OK, all data is fresh and no incident stays open. */
export function everythingRecovers(evidence: Evidence, assert: Assert): void {
  const { views, incidents, log } = evidence;
  // A run ends before these deadlines if everything has recovered.
  const viewAfter = (extraMs: number): View | undefined =>
    views.find(({ atMs }) => atMs >= log.repairedAtMs + RECOVERY_MS + extraMs) ?? views.at(-1);
  const loopMs = views.some(({ digest }) => digest.includes('instance-restart-loop')) ? RESTART_LOOP_MS : 0;
  const view = viewAfter(loopMs);
  const settled = viewAfter(incidents.some(isFlapping) ? STABLE_MS : loopMs);
  if (view === undefined || settled === undefined)
    throw new Error('Rollcall never responded during the run.');
  const { atMs, verdict, digest } = view;
  const isExcused = ({ name }: { name: string | null }): boolean => awaitsDismissal(evidence, name);
  const left = verdict.reasons.find(
    ({ level, subjects }) => level !== 'notice' && !subjects?.every(isExcused),
  );
  assert(left === undefined, `not-ok/${left?.code}`, atMs, `the verdict is "${digest}"`);
  const stale = staleParts(view);
  assert(stale.length === 0, 'stale', atMs, `not fresh: ${stale.join(', ')}`);
  const open = incidents.find(
    ({ id, endedAtMs }) => endedAtMs === null || id === settled.snapshot.incident?.id,
  );
  const problems = open?.problems.filter((problem) => spanOf(problem).toMs > settled.atMs) ?? [];
  const mayStayOpen =
    problems.length > 0 && problems.every(({ subject, witnessed }) => !witnessed && isExcused(subject));
  assert(open === undefined || mayStayOpen, 'still-open', settled.atMs, `"${open?.title}" is still open`);
}

/** Without its event, a requested stop looks like a failure, so Rollcall's doubt lasts until it is dismissed. */
const awaitsDismissal = ({ outages, frames }: Evidence, name: string | null): boolean =>
  outages.some(
    ({ names, cause, fromMs, toMs }) =>
      names.includes(name ?? '') &&
      cause === 'requested' &&
      toMs === Infinity &&
      !receivesEvents(frames, fromMs),
  );
