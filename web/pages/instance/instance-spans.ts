/** Derives the uptime, placements and deletion time of an instance from its recorded spans. */
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { InstanceSpan } from '~wire/instance-history.ts';

const isRunning = ({ state, status }: InstanceSpan): boolean =>
  state === 'observed' && (status === 'Running' || status === 'Ready');

/** Returns null for the time in which the instance did not exist, which is not drawn. */
export function spanShape(span: InstanceSpan): StatusShapeKind | null {
  if (span.downWithHost) return 'offline';
  if (span.state !== 'observed') return span.state === 'unknown' ? 'unknown' : null;
  if (isRunning(span)) return 'online';
  if (span.status === 'Error') return 'offline';
  // A stopped instance is often intended, so it is drawn like a member in maintenance.
  return span.status === 'Stopped' || span.status === 'Frozen' ? 'evacuated' : 'attention';
}

export function describeSpan({ state, status, member, downWithHost }: InstanceSpan): string {
  if (downWithHost) return `Down with ${member}`;
  if (state === 'absent') return 'Did not exist';
  if (state === 'unknown' || status === null) return 'Unknown';
  return member === null || member === '' ? status : `${status} on ${member}`;
}

const totalMs = (spans: readonly InstanceSpan[]): number =>
  spans.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);

/** Unknown time counts as neither uptime nor downtime, unless the instance went down with its host. */
export const uptimeOf = (
  spans: readonly InstanceSpan[],
): { runningMs: number; observedMs: number; unknownMs: number } => ({
  runningMs: totalMs(spans.filter(isRunning)),
  observedMs: totalMs(spans.filter(({ state, downWithHost }) => state === 'observed' || downWithHost)),
  unknownMs: totalMs(spans.filter(({ state, downWithHost }) => state === 'unknown' && !downWithHost)),
});

export type Placement = { member: string; fromMs: number; toMs: number; runningMs: number };

/** Returns the periods on each member, oldest first. Each starts and ends with an observation. */
export function placementsOf(spans: readonly InstanceSpan[]): Placement[] {
  const placements: Placement[] = [];
  let current: Placement | null = null;
  for (const span of spans) {
    const { state, member, fromMs, toMs } = span;
    if (state === 'absent') current = null;
    if (state !== 'observed' || member === null) continue;
    if (current === null || current.member !== member) {
      current = { member, fromMs, toMs, runningMs: 0 };
      placements.push(current);
    }
    current.toMs = toMs;
    if (isRunning(span)) current.runningMs += toMs - fromMs;
  }
  return placements;
}

/** Returns the last span in which the instance was observed. */
export const lastObserved = (spans: readonly InstanceSpan[]): InstanceSpan | undefined =>
  spans.findLast(({ state }) => state === 'observed');
