/** Turns the truth into outages, each with the time by which Rollcall must have detected it. */
import type { InstanceSetup, Setup } from '../scenario.ts';
import type { StopCause } from '../truth.ts';
import {
  type Frame,
  canReadCluster,
  canReadMember,
  instanceIn,
  isHealthy,
  isInService,
  isVisible,
  isWatched,
  memberIn,
  receivesEvents,
} from './observability.ts';
import { type Span, between, endOfWait, spansWhere } from './spans.ts';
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
  SERVER_STATUS_MS,
  TICK_MS,
} from './tolerances.ts';

/** A period in which one subject was down or unreachable, planned or not. */
export type Outage = Span & {
  kind: 'member' | 'instance' | 'quorum' | 'pool-full' | 'pool-unavailable';
  label: string;
  /** Every name that the subject had during the run. */
  names: string[];
  /** The member itself, or the one that hosted the subject at the start. */
  member: string | null;
  /** The part in which the subject was really down, and not on purpose. */
  unplanned: Span | null;
  /** From this time until the end of `unplanned`, Rollcall must report it. Infinity if it never has to. */
  dueMs: number;
  /** How much later than the truth an observed start or end may be. */
  lagMs: number;
  /** Set if no observation distinguishes the failure from the planned work around it. */
  looksPlanned?: boolean;
  /** Set for the kind `instance`. */
  instance?: InstanceSetup;
  cause?: StopCause | 'healed';
};

const during = (frames: readonly Frame[], span: Span | null): Frame[] =>
  span === null ? [] : between(frames, span.fromMs, span.toMs);

function firstPart(frames: readonly Frame[], span: Span, test: (frame: Frame) => boolean): Span | null {
  const [part] = spansWhere(during(frames, span), test);
  return part === undefined ? null : { fromMs: part.fromMs, toMs: Math.min(part.toMs, span.toMs) };
}

/** A probe finds a dead daemon. Only the server's status reveals a partition, or a failure without a route. */
function memberDetectionMs(frame: Frame, name: string, respondsAgain: boolean): number | null {
  const member = memberIn(frame, name);
  // Healing looks like maintenance unless the failure was seen first.
  if (frame.view === null || member?.evacuation !== 'none') return null;
  if (!member.isDaemonUp && !member.isBlocked && !respondsAgain) return FRESH_MS;
  return canReadCluster(frame) ? SERVER_STATUS_MS : null;
}

function memberOutages(frames: readonly Frame[], name: string): Outage[] {
  const spans = spansWhere(frames, ({ truth }) =>
    truth.members.some((m) => m.name === name && !isHealthy(m)),
  );
  return spans.map((span) => {
    const states = during(frames, span).flatMap((frame) => memberIn(frame, name) ?? []);
    const unplanned = firstPart(frames, span, (frame) => {
      const member = memberIn(frame, name);
      return member !== undefined && !isInService(member) && ['none', 'healed'].includes(member.evacuation);
    });
    // A daemon that restarts into a partition looks healthy until the server's status changes.
    const respondsAgain = states
      .slice(0, SERVER_STATUS_MS / TICK_MS)
      .some(
        (state, index) => state.isDaemonUp && state.isPartitioned && states[index - 1]?.isDaemonUp === false,
      );
    return {
      ...span,
      kind: 'member',
      label: name,
      names: [name],
      member: name,
      unplanned,
      dueMs: endOfWait(during(frames, unplanned), (frame) => memberDetectionMs(frame, name, respondsAgain)),
      lagMs: states.some(({ isPartitioned }) => isPartitioned) ? SERVER_STATUS_MS : FRESH_MS,
      ...(states.some(({ evacuation }) => evacuation === 'healed') && { cause: 'healed' }),
    };
  });
}

const isUnplanned = (cause: StopCause | null | undefined): boolean =>
  cause === 'died' || cause === 'host' || cause === 'failed-work';

function instanceDueMs(
  frames: readonly Frame[],
  id: string,
  unplanned: Span,
  cause: StopCause,
  eventMs: number,
): number {
  const hasEvent = receivesEvents(frames, unplanned.fromMs);
  const down = during(frames, unplanned);
  const isBootSeen = cause === 'host' && down.every(({ view, truth }) => view && !truth.areEventsLost);
  let waitMs = INSTANCE_POLL_MS;
  if (hasEvent || isBootSeen) waitMs = cause === 'died' ? eventMs : INSTANCE_BOOT_MS;
  let runningBefore = Infinity;
  return endOfWait(down, (frame) => {
    const name = instanceIn(frame, id)?.member;
    const running = frame.truth.instances.filter((each) => each.member === name && !each.stopped).length;
    const isBooting = cause === 'host' && running > runningBefore;
    runningBefore = running;
    const isEvacuated = ['running', 'done', 'restoring'].includes(memberIn(frame, name)?.evacuation ?? '');
    return canReadMember(frame, name) && !isBooting && !isEvacuated ? waitMs : null;
  });
}

/** A short run between two stops leaves no trace if its events are missed. */
function wasSeenRunning(frames: readonly Frame[], id: string, run: Span): boolean {
  const waitMs = receivesEvents(frames, run.fromMs) ? TICK_MS : INSTANCE_POLL_MS;
  const canRead = (frame: Frame): boolean => canReadMember(frame, instanceIn(frame, id)?.member);
  return endOfWait(during(frames, run), (frame) => (canRead(frame) ? waitMs : null)) < Infinity;
}

/** instances.md, Limits. */
function failureLooksPlanned(
  frames: readonly Frame[],
  first: Frame,
  id: string,
  access: Setup['access'],
): boolean {
  const { stopped, member } = instanceIn(first, id) ?? {};
  if (stopped === 'died') return memberIn(first, member)?.evacuation === 'running';
  const isRestore = between(frames, first.atMs - TICK_MS, first.atMs).some(
    (frame) => memberIn(frame, member)?.evacuation === 'restoring',
  );
  return stopped === 'failed-work' && isRestore && (access === 'projects' || first.view === null);
}

function instanceOutages(
  frames: readonly Frame[],
  instance: InstanceSetup,
  { version, access }: Setup,
): Outage[] {
  const { id, type } = instance;
  const eventMs =
    type === 'virtual-machine' && version.startsWith('lxd') ? GUEST_REBOOT_MS : INSTANCE_EVENT_MS;
  const names = [...new Set(frames.map((frame) => instanceIn(frame, id)?.name ?? id))];
  const spans = spansWhere(frames, (frame) => Boolean(instanceIn(frame, id)?.stopped));
  return spans.flatMap((span, index): Outage[] => {
    const unplanned = firstPart(frames, span, (frame) => isUnplanned(instanceIn(frame, id)?.stopped));
    const [first] = during(frames, unplanned ?? span);
    const state = first && instanceIn(first, id);
    if (first === undefined || !state?.stopped) return [];
    const looksPlanned = failureLooksPlanned(frames, first, id, access);
    const previous = spans[index - 1];
    const isExpected =
      previous === undefined ||
      during(frames, previous).every((frame) => instanceIn(frame, id)?.stopped !== 'requested') ||
      wasSeenRunning(frames, id, { fromMs: previous.toMs, toMs: span.fromMs });
    const isDue = unplanned !== null && isExpected && isWatched(instance) && !looksPlanned;
    return [
      {
        ...span,
        kind: 'instance',
        label: id,
        names,
        member: state.member,
        unplanned,
        dueMs: isDue ? instanceDueMs(frames, id, unplanned, state.stopped, eventMs) : Infinity,
        lagMs: INSTANCE_EVENT_MS,
        instance,
        looksPlanned,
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
  const isInUse = (frame: Frame): boolean =>
    ['none', 'healed'].includes(memberIn(frame, member)?.evacuation ?? '');
  return faults.flatMap(({ kind, field, waitMs, lagMs }) => {
    const poolsIn = (frame: Frame): string[] => memberIn(frame, member)?.[field] ?? [];
    return [...new Set(frames.flatMap(poolsIn))].flatMap((pool) =>
      spansWhere(frames, (frame) => poolsIn(frame).includes(pool)).map((span) => {
        const unplanned = firstPart(frames, span, isInUse);
        const dueMs = endOfWait(during(frames, unplanned), (frame) =>
          canReadMember(frame, member) ? waitMs : null,
        );
        return {
          ...span,
          kind,
          label: `${pool} on ${member}`,
          names: [pool],
          member,
          unplanned,
          dueMs,
          lagMs,
        };
      }),
    );
  });
}

/** The election after a quorum loss is part of it. */
function quorumOutages(frames: readonly Frame[]): Outage[] {
  return spansWhere(frames, ({ truth }) => truth.database !== 'ready').map((span) => {
    const unplanned = firstPart(frames, span, ({ truth }) => truth.database === 'lost');
    const dueMs = endOfWait(during(frames, unplanned), ({ view }) => view && FRESH_MS + TICK_MS);
    const lagMs = SERVER_STATUS_MS;
    return {
      ...span,
      kind: 'quorum',
      label: 'the database',
      names: [],
      member: null,
      unplanned,
      dueMs,
      lagMs,
    };
  });
}

export function outagesOf(setup: Setup, frames: readonly Frame[]): Outage[] {
  const members = frames[0]?.truth.members ?? [];
  return [
    ...members.flatMap(({ name }) => [...memberOutages(frames, name), ...poolOutages(frames, name, setup)]),
    ...setup.instances
      .filter((each) => isVisible(setup, each))
      .flatMap((each) => instanceOutages(frames, each, setup)),
    ...quorumOutages(frames),
  ];
}

/** The part of a violation's tag that says what was down, such as `instance-host`. */
export const tagOf = ({ kind, cause }: Outage): string => (cause === undefined ? kind : `${kind}-${cause}`);
