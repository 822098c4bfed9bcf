import type { InstanceHistory, InstanceSpan } from '#core/wire/instance-history.ts';
import type { Assert, Evidence } from '../evidence.ts';
import { type Frame, instanceIn, isHostDown } from '../observability.ts';
import type { Outage } from '../outages.ts';
import { type Span, between, during, seconds, spansWhere } from '../spans.ts';
import { INSTANCE_EVENT_MS, TICK_MS } from '../tolerances.ts';

/** At every time, an instance's history shows its true state or "unknown", and it counts the known downtime. */
export function instanceHistoryIsTrue(evidence: Evidence, assert: Assert): void {
  const { frames, histories, outages } = evidence;
  for (const [id, history] of histories) {
    assert(history !== null, 'no-history', evidence.uptime.nowMs, `${id} is not found`);
    if (history === null) continue;
    for (const outage of outages.filter(({ instance }) => instance?.id === id)) {
      // A hang that ends between two polls leaves no trace. Every other outage changes `last_used_at`.
      if (outage.cause !== 'hung' || outage.dueMs < Infinity) {
        const [clash] = framesShown(history, interior(frames, outage), isUp);
        assert(!clash, `shown-running/${outage.cause}`, clash?.atMs ?? 0, `${id} was down`);
      }
      countsDowntime(evidence, history, outage, assert);
    }
    const running = [...new Set(frames.map((frame) => instanceIn(frame, id)?.run))]
      .flatMap((run) =>
        spansWhere(frames, ({ truth }) =>
          truth.instances.some((each) => each.id === id && each.run === run && !each.stopped),
        ),
      )
      .flatMap((span) => interior(frames, span));
    const [down] = framesShown(history, running, isDown);
    assert(!down, 'shown-down', down?.atMs ?? 0, `${id} was running`);
    const named = spansWhere(frames, (frame) => instanceIn(frame, id)?.name === history.name);
    const existing = named.flatMap((span) => interior(frames, span));
    const [absent] = framesShown(history, existing, ({ state }) => state === 'absent');
    assert(!absent, 'shown-absent', absent?.atMs ?? 0, `${history.name} existed`);
  }
}

const isUp = ({ state, status }: InstanceSpan): boolean => state === 'observed' && status === 'Running';

/** A live migration really pauses a VM, so Frozen is neither. */
const isDown = ({ state, status, downWithHost }: InstanceSpan): boolean =>
  downWithHost === true || (state === 'observed' && (status === 'Stopped' || status === 'Error'));

/** The frames of a period in which its state has had time to reach Rollcall. */
const interior = (frames: readonly Frame[], { fromMs, toMs }: Span): Frame[] =>
  between(frames, fromMs + INSTANCE_EVENT_MS, toMs - INSTANCE_EVENT_MS);

function framesShown(
  { spans }: InstanceHistory,
  frames: readonly Frame[],
  test: (span: InstanceSpan) => boolean,
): Frame[] {
  return spans.filter(test).flatMap((span) => during(frames, span));
}

/** Rollcall knows of the downtime once it had to report it, and if it lost power on the same host. */
function countsDowntime(
  { frames }: Evidence,
  history: InstanceHistory,
  outage: Outage,
  assert: Assert,
): void {
  const { label, member, cause, fromMs, dueMs } = outage;
  const down = during(frames, outage).filter((frame) => instanceIn(frame, label)?.name === history.name);
  const counted = framesShown(history, down, isDown);
  if (down.some(({ atMs }) => atMs === dueMs))
    assert(counted.length > 0, `uncounted/${cause}`, dueMs, `the uptime of ${label} omits its outage`);
  const host = down[0]?.truth.ownHost;
  const wasRunning = frames.findLast(({ atMs }) => atMs < fromMs)?.view !== null;
  if (cause !== 'host' || host?.member !== member || host.stopped !== 'abruptly' || !wasRunning) return;
  const offMs = down.filter((frame) => isHostDown(frame, host.member)).length * TICK_MS;
  const countedMs = counted.length * TICK_MS;
  const detail = `${label} had no power for ${seconds(offMs)}, and its uptime counts ${seconds(countedMs)}`;
  assert(countedMs >= offMs - INSTANCE_EVENT_MS, 'uncounted/with-rollcall', fromMs, detail);
}
