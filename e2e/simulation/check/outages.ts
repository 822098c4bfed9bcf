/** Turns the truth into outages, each with the time by which Rollcall must have detected it. */

import type { InstanceSetup, Setup } from '../scenario.ts';
import { type StopCause, hasNoEvent } from '../truth.ts';
import {
  type Frame,
  canReadCluster,
  canReadInstance,
  canReadMember,
  hasPromptLists,
  instanceIn,
  isHealthy,
  isInService,
  isVisible,
  isWatched,
  mayBeDown,
  memberIn,
  receivesEvents,
  responds,
} from './observability.ts';
import { type Span, between, during, endOfWait, spansWhere } from './spans.ts';
import {
  FRESH_MS,
  GUEST_REBOOT_MS,
  INSTANCE_BOOT_MS,
  INSTANCE_EVENT_MS,
  INSTANCE_POLL_MS,
  POOL_CHECK_MS,
  POOL_RECHECK_MS,
  POOL_USAGE_LXD_5_0_MS,
  POOL_USAGE_MS,
  RELAY_MS,
  SERVER_STATUS_MS,
  TICK_MS,
} from './tolerances.ts';

/**
 * A period in which one subject was down or unreachable, planned or not. A period with several unplanned parts is
 * listed once for each.
 */
export type Outage = Span & {
  kind: 'member' | 'instance' | 'quorum' | 'pool-full' | 'pool-unavailable';
  label: string;
  /** Every name that the subject had during the run. */
  names: string[];
  /** The member itself, or the one that hosted the subject at the start. */
  member: string | null;
  /** The part in which the subject was really down, and not on purpose. */
  unplanned: Span | null;
  /** From this time until the end of `unplanned`, Rollcall must report it. Infinity if it ends too soon. */
  dueMs: number;
  /** How much later than the truth an observed start or end may be. */
  lagMs: number;
  /** Set if the status may stay OK, because the instance is not watched, or its failed start left no trace. */
  isNotice?: boolean;
  /** Set for the kind `instance`. */
  instance?: InstanceSetup;
  cause?: StopCause | 'healed' | 'mid-work' | 'upgrade';
};

type Test = (frame: Frame) => boolean;
type Part = Pick<Outage, 'fromMs' | 'toMs' | 'unplanned'>;

function partsOf(frames: readonly Frame[], isDown: Test, isUnplanned: Test): Part[] {
  return spansWhere(frames, isDown).flatMap((span): Part[] => {
    const parts = spansWhere(during(frames, span), isUnplanned);
    return parts.length === 0
      ? [{ ...span, unplanned: null }]
      : parts.map(({ fromMs, toMs }) => ({
          ...span,
          unplanned: { fromMs, toMs: Math.min(toMs, span.toMs) },
        }));
  });
}

/** A probe finds a dead daemon. Only the cluster reveals a partition, or a failure without a route. */
function memberDetectionMs(frame: Frame, name: string, respondsAgain: boolean): number | null {
  const member = memberIn(frame, name);
  if (frame.view === null || member === undefined) return null;
  if (!member.isDaemonUp && !member.isBlocked && !respondsAgain) return FRESH_MS;
  return canReadCluster(frame) ? SERVER_STATUS_MS : null;
}

/** While the daemon responds, a shutdown shows in the first instance that it stops. */
function shutdownDueMs(frames: readonly Frame[], unplanned: Span | null, name: string, setup: Setup): number {
  const down = during(frames, unplanned);
  const [first] = down;
  if (!first || !memberIn(first, name)?.isShuttingDown) return Infinity;
  const before = frames.findLast(({ atMs }) => atMs < first.atMs) ?? first;
  const running = before.truth.instances.filter(
    (each) => each.member === name && !each.stopped && isVisible(setup, each),
  );
  const stop = down.find((frame) => running.some(({ id }) => instanceIn(frame, id)?.stopped === 'host'));
  if (!stop || stop.atMs > first.atMs + RELAY_MS || !receivesEvents(frames, before.atMs - INSTANCE_EVENT_MS))
    return Infinity;
  const byStop = endOfWait(down, ({ atMs }) => (atMs >= stop.atMs ? FRESH_MS : null));
  const isObservable = between(frames, first.atMs, byStop).every(
    (frame) =>
      frame.view !== null &&
      hasPromptLists(frame) &&
      frame.truth.members.every(responds) &&
      !frame.truth.areEventsLost &&
      !frame.truth.areResponsesSlow &&
      !frame.truth.isCertificateRejected,
  );
  return isObservable ? byStop : Infinity;
}

function memberOutages(frames: readonly Frame[], name: string, setup: Setup): Outage[] {
  const parts = partsOf(
    frames,
    ({ truth }) => truth.members.some((m) => m.name === name && !isHealthy(m)),
    ({ truth }) => truth.members.some((m) => m.name === name && !isInService(m) && !mayBeDown(m)),
  );
  // A member can be down for maintenance first, and return to find that it was left behind.
  const isLeftBehind = ({ unplanned }: Part): boolean =>
    during(frames, unplanned)
      .slice(0, 1)
      .some((frame) => memberIn(frame, name)?.upgrade === 'left-behind');
  const isUpgrade = (part: Part): boolean =>
    isLeftBehind(part) ||
    Boolean(
      during(frames, part)
        .map((frame) => memberIn(frame, name))
        .find((state) => state && !isInService(state))?.upgrade,
    );
  // An upgrade explains the absence of a daemon, but not the loss of its host in that time.
  const lostHosts = parts
    .filter(isUpgrade)
    .flatMap((part) =>
      spansWhere(during(frames, part.unplanned), (frame) => memberIn(frame, name)?.isHostUp === false).map(
        ({ fromMs, toMs }): Part => ({ ...part, unplanned: { fromMs, toMs: Math.min(toMs, part.toMs) } }),
      ),
    );
  return [...parts, ...lostHosts].map((part) => {
    const states = during(frames, part).flatMap((frame) => memberIn(frame, name) ?? []);
    const was = (...phases: string[]): boolean =>
      states.some(({ evacuation }) => phases.includes(evacuation));
    // A daemon that restarts into a partition looks healthy until the server's status changes.
    const respondsAgain = states
      .slice(0, SERVER_STATUS_MS / TICK_MS)
      .some(
        (state, index) => state.isDaemonUp && state.isPartitioned && states[index - 1]?.isDaemonUp === false,
      );
    return {
      ...part,
      kind: 'member',
      label: name,
      names: [name],
      member: name,
      dueMs: Math.min(
        endOfWait(during(frames, part.unplanned), (frame) => memberDetectionMs(frame, name, respondsAgain)),
        shutdownDueMs(frames, part.unplanned, name, setup),
      ),
      lagMs: states.some(({ isPartitioned }) => isPartitioned) ? SERVER_STATUS_MS : FRESH_MS,
      ...(was('running', 'restoring', 'failed') && { cause: 'mid-work' }),
      ...(isUpgrade(part) && !lostHosts.includes(part) && { cause: 'upgrade' }),
      ...(was('healed') && { cause: 'healed' }),
    };
  });
}

function instanceDueMs(
  frames: readonly Frame[],
  id: string,
  unplanned: Span,
  cause: StopCause,
  eventMs: number,
): number {
  const hasEvent = !hasNoEvent(cause) && receivesEvents(frames, unplanned.fromMs);
  const down = during(frames, unplanned);
  const isBootSeen = cause === 'host' && down.every(({ view, truth }) => view && !truth.areEventsLost);
  const isPrompt = down.every(hasPromptLists);
  let waitMs = INSTANCE_POLL_MS;
  if (isPrompt && (hasEvent || isBootSeen)) waitMs = cause === 'died' ? eventMs : INSTANCE_BOOT_MS;
  let runningBefore = Infinity;
  return endOfWait(down, (frame) => {
    const name = instanceIn(frame, id)?.member;
    const running = frame.truth.instances.filter((each) => each.member === name && !each.stopped).length;
    const isBooting = cause === 'host' && running > runningBefore;
    runningBefore = running;
    // The operation may still start the instance.
    const isInWork = ['running', 'restoring'].includes(memberIn(frame, name)?.evacuation ?? '');
    return canReadInstance(frame, id) && !isBooting && !isInWork ? waitMs : null;
  });
}

function instanceOutages(frames: readonly Frame[], instance: InstanceSetup, { version }: Setup): Outage[] {
  const { id, type, watch, autostart } = instance;
  const eventMs =
    type === 'virtual-machine' && version.startsWith('lxd') ? GUEST_REBOOT_MS : INSTANCE_EVENT_MS;
  const names = [...new Set(frames.map((frame) => instanceIn(frame, id)?.name ?? id))];
  const parts = partsOf(
    frames,
    (frame) => Boolean(instanceIn(frame, id)?.stopped),
    (frame) => !['requested', 'planned'].includes(instanceIn(frame, id)?.stopped ?? ''),
  );
  return parts.flatMap((part): Outage[] => {
    const { unplanned } = part;
    const [first] = during(frames, unplanned ?? part);
    const state = first && instanceIn(first, id);
    if (!first || !state?.stopped) return [];
    // The server restarts an instance with default settings, so its host is not back without it.
    const isWorkload = state.stopped === 'host' && watch === null && autostart === null;
    // Only its operation shows a failed start, and the server forgets that after a few seconds.
    const isHidden = state.stopped === 'start-failed' && !receivesEvents(frames, first.atMs);
    return [
      {
        ...part,
        kind: 'instance',
        label: id,
        names,
        member: state.member,
        dueMs:
          unplanned && !isHidden ? instanceDueMs(frames, id, unplanned, state.stopped, eventMs) : Infinity,
        lagMs: INSTANCE_EVENT_MS,
        isNotice: isHidden || (!isWatched(instance) && !isWorkload),
        instance,
        cause: state.stopped,
      },
    ];
  });
}

const poolFaults = (usageMs: number) =>
  [
    { kind: 'pool-full', field: 'fullPools', waitMs: usageMs, lagMs: usageMs },
    { kind: 'pool-unavailable', field: 'unavailablePools', waitMs: POOL_CHECK_MS, lagMs: POOL_RECHECK_MS },
  ] as const;

function poolOutages(frames: readonly Frame[], member: string, { version }: Setup): Outage[] {
  const faults = poolFaults(version === 'lxd-5.0' ? POOL_USAGE_LXD_5_0_MS : POOL_USAGE_MS);
  const isInUse: Test = (frame) => ['none', 'healed'].includes(memberIn(frame, member)?.evacuation ?? '');
  return faults.flatMap(({ kind, field, waitMs, lagMs }) => {
    const poolsIn = (frame: Frame): string[] => memberIn(frame, member)?.[field] ?? [];
    return [...new Set(frames.flatMap(poolsIn))].flatMap((pool) =>
      partsOf(frames, (frame) => poolsIn(frame).includes(pool), isInUse).map((part) => ({
        ...part,
        kind,
        label: `${pool} on ${member}`,
        names: [pool],
        member,
        dueMs: endOfWait(during(frames, part.unplanned), (frame) =>
          canReadMember(frame, member) ? waitMs : null,
        ),
        lagMs,
      })),
    );
  });
}

/** The election after a quorum loss is part of it. */
const quorumOutages = (frames: readonly Frame[]): Outage[] =>
  partsOf(
    frames,
    ({ truth }) => truth.database !== 'ready',
    ({ truth }) => truth.database === 'lost',
  ).map((part) => ({
    ...part,
    kind: 'quorum',
    label: 'the database',
    names: [],
    member: null,
    dueMs: endOfWait(during(frames, part.unplanned), ({ view }) => view && FRESH_MS + TICK_MS),
    lagMs: SERVER_STATUS_MS,
  }));

export function outagesOf(setup: Setup, frames: readonly Frame[]): Outage[] {
  const members = frames[0]?.truth.members ?? [];
  return [
    ...members.flatMap(({ name }) => [
      ...memberOutages(frames, name, setup),
      ...poolOutages(frames, name, setup),
    ]),
    ...setup.instances
      .filter((each) => isVisible(setup, each))
      .flatMap((each) => instanceOutages(frames, each, setup)),
    ...quorumOutages(frames),
  ];
}

/** The part of a violation's tag that says what was down, such as `instance-host`. */
export const tagOf = ({ kind, cause }: Outage): string => (cause === undefined ? kind : `${kind}-${cause}`);

/** A member's problem ends with its first response. A short partition after that looks like a late heartbeat. */
export function earliestEndMs(frames: readonly Frame[], { kind, label }: Outage, toMs: number): number {
  if (kind !== 'member') return toMs;
  const recent = between(frames, toMs - SERVER_STATUS_MS, toMs);
  return recent.findLast((frame) => memberIn(frame, label)?.isDaemonUp === false)?.atMs ?? toMs;
}
