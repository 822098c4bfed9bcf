import type { Assert, Evidence } from '../evidence.ts';
import { type Frame, isHealthy, isInService, memberIn } from '../observability.ts';
import type { Outage } from '../outages.ts';
import { countedTime } from '../records.ts';
import { during, seconds, spansWhere } from '../spans.ts';
import { FRESH_MS, SERVER_STATUS_MS, TICK_MS } from '../tolerances.ts';

/** Availability counts time as up or down only if it was. Time that Rollcall could not judge counts as neither. */
export function availabilityIsTrue(evidence: Evidence, assert: Assert): void {
  const { frames, outages } = evidence;
  for (const { name } of frames.at(-1)?.truth.members ?? []) {
    const isDown = ({ truth }: Frame): boolean =>
      truth.members.some((m) => m.name === name && !isInService(m));
    const isBlocked = (frame: Frame): boolean => memberIn(frame, name)?.isBlocked === true && !isDown(frame);
    const own = outages.filter(({ kind, label }) => kind === 'member' && label === name);
    // A loss of the route looks like a freeze unless the server's status contradicts it. That takes time, and another
    // member, and the status Evacuated hides it.
    const doubtfulMs = sum(
      spansWhere(frames, isBlocked).map((span) => {
        const blocked = during(frames, span);
        const isShort = blocked.length * TICK_MS <= SERVER_STATUS_MS;
        return timeWhere(blocked, (frame) => isShort || !hasTellingStatus(frame, name));
      }),
    );
    const downMs = timeWhere(frames, isDown);
    compare(evidence, name, { minMs: downMs - lagOf(own), maxMs: downMs + lagOf(own) + doubtfulMs }, assert);
    countsWhatItSaw(evidence, name, assert);
  }
  const lagMs = lagOf(outages.filter(({ kind }) => kind === 'quorum'));
  const minMs = timeWhere(frames, ({ truth }) => truth.database === 'lost') - lagMs;
  const maxMs = timeWhere(frames, ({ truth }) => truth.database !== 'ready') + lagMs;
  compare(evidence, null, { minMs, maxMs }, assert);
}

const hasTellingStatus = (frame: Frame, name: string): boolean =>
  frame.truth.members.length > 1 &&
  !['done', 'failed', 'healed'].includes(memberIn(frame, name)?.evacuation ?? '');

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const timeWhere = (frames: readonly Frame[], test: (frame: Frame) => boolean): number =>
  frames.filter(test).length * TICK_MS;

const lagOf = (outages: readonly Outage[]): number =>
  Math.max(FRESH_MS, sum(outages.map(({ lagMs }) => lagMs)));

/** `member` is null for the cluster. The bounds are those of its true downtime. */
function compare(
  { uptime, views }: Evidence,
  member: string | null,
  { minMs, maxMs }: { minMs: number; maxMs: number },
  assert: Assert,
): void {
  const { nowMs } = uptime;
  const { upMs, downMs } = countedTime(uptime, member);
  const kind = member === null ? 'cluster' : 'member';
  const subject = member ?? 'the cluster';
  const maxUpMs = nowMs - (views[0]?.snapshot.watchedSinceMs ?? nowMs) - minMs;
  const describe = (state: string, trueMs: number, countedMs: number): string =>
    `${subject} was ${state} for at most ${seconds(trueMs)}, and its availability counts ${seconds(countedMs)}`;
  assert(upMs <= maxUpMs, `false-uptime/${kind}`, nowMs, describe('up', maxUpMs, upMs));
  assert(downMs <= maxMs, `false-downtime/${kind}`, nowMs, describe('down', maxMs, downMs));
}

/** A dead daemon is not unknown while Rollcall reaches a member on another host. */
function countsWhatItSaw({ frames, uptime, report }: Evidence, name: string, assert: Assert): void {
  const stops = report.trails.blind.filter(({ cause }) => cause === 'not-running');
  const isSeenDown = ({ atMs, truth: { members, ownHost }, view }: Frame): boolean =>
    view !== null &&
    !stops.some(({ fromMs, toMs }) => fromMs <= atMs && atMs < (toMs ?? Infinity)) &&
    members.some((each) => each.name === name && !each.isDaemonUp && !each.isBlocked) &&
    members.some((each) => isHealthy(each) && each.name !== ownHost?.member);
  const seenMs = timeWhere(frames, isSeenDown);
  const { downMs } = countedTime(uptime, name);
  const detail = `${name} was seen down for ${seconds(seenMs)}, and its availability counts ${seconds(downMs)}`;
  const lagMs = FRESH_MS * spansWhere(frames, isSeenDown).length;
  assert(downMs >= seenMs - lagMs, 'uncounted', uptime.nowMs, detail);
}
