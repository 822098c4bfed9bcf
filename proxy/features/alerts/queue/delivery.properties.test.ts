/** The invariants of delivery, for seeded incidents and receivers. `DELIVERY_SEEDS=1000` runs more seeds. */

import { describe, expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { type DeliveryError, explainStatus, retryable } from '../delivery/errors.ts';
import { recipientsOf } from '../recipients.ts';
import {
  type Receiver,
  type Reply,
  type Request,
  aboutAlert,
  incidentsOf,
  play,
  randomOf,
} from '../testing/delivery-world.ts';

const SEEDS = Number(process.env['DELIVERY_SEEDS'] ?? 2);

const GOOD: Reply = { error: null };
const REFUSED: Reply = { error: retryable('refused') };
const BAD_GATEWAY: Reply = { error: explainStatus(502, '') };
const NO_RESPONSE: DeliveryError = { ...retryable('no response'), suspect: 'message', isUnanswered: true };
const HANGS: Reply = { error: NO_RESPONSE, takesMs: 10_000 };
const CRASHES: Reply = { error: NO_RESPONSE, acts: true };
const FULL_MAILBOX: Reply = { error: { ...retryable('full'), suspect: 'address' } };

type Outage = (request: Request) => boolean;
/**
 * - `clear`: an outage that the errors show to be one.
 * - `ambiguous`: an outage whose errors could concern a single message.
 * - `half up`: requests fail regardless of the message.
 * - A kind of message: the receiver always fails on those.
 */
type Fault = 'clear' | 'ambiguous' | 'half up' | AlertMessage['kind'];
type Kind = {
  fault: Fault;
  create(isDown: Outage): Receiver;
  dropsRepeatedIds?: true;
  /** Messages that follow the seeded ones. */
  later?: AlertMessage[];
};

const down = (fault: Fault, reply: Reply): Kind => ({
  fault,
  create: (isDown) => (request) => (isDown(request) ? reply : GOOD),
});
const halfUp = (fails: (request: Request, isDown: Outage) => boolean): Kind => ({
  fault: 'half up',
  create: (isDown) => (request) => (fails(request, isDown) ? BAD_GATEWAY : GOOD),
});
const failsOn = (kind: AlertMessage['kind'], reply: Reply): Kind => ({
  fault: kind,
  create: () => (request) => (request.message.kind === kind ? reply : GOOD),
});
/** The process takes 5 s to restart, and `meanwhile` is the response until then. */
const restarts = (crash: Reply, meanwhile: Reply): Kind => ({
  fault: 'began',
  create() {
    let crashed = { atMs: -Infinity, index: 0 };
    return (request) => {
      if (request.atMs - crashed.atMs < 5000 && request.index !== crashed.index) return meanwhile;
      if (request.message.kind !== 'began') return GOOD;
      crashed = request;
      return crash;
    };
  },
});

const RECEIVERS: Record<string, Kind> = {
  'refuses connections for a while': down('clear', REFUSED),
  'asks for a pause for a while': down('clear', { error: explainStatus(429, '120') }),
  'asks for short pauses for a while': down('clear', { error: explainStatus(503, '1') }),
  'returns 502 for a while': down('ambiguous', BAD_GATEWAY),
  'hangs for a while': down('ambiguous', HANGS),
  'acts but is too slow for a while': down('ambiguous', { ...HANGS, acts: true }),
  'fails half of all requests': halfUp(({ roll }) => roll < 0.5),
  'is down, and otherwise fails half of all requests': halfUp(
    (each, isDown) => isDown(each) || each.roll < 0.5,
  ),
  'is down, and otherwise fails every second request': halfUp(
    (each, isDown) => isDown(each) || each.index % 2 > 0,
  ),
  'fails on alerts': failsOn('began', BAD_GATEWAY),
  'fails on updates': failsOn('updated', BAD_GATEWAY),
  'finds nothing to resolve': failsOn('ended', { error: explainStatus(404, '') }),
  'fails on resolutions': failsOn('ended', BAD_GATEWAY),
  'acts on alerts and returns 500': failsOn('began', { error: explainStatus(500, ''), acts: true }),
  'acts on alerts and resets the connection': failsOn('began', CRASHES),
  'acts on alerts and is too slow': failsOn('began', { ...HANGS, acts: true }),
  'acts on alerts, crashes and restarts': restarts(CRASHES, REFUSED),
  'acts on alerts, crashes and restarts behind a gateway': restarts(
    { ...BAD_GATEWAY, acts: true },
    BAD_GATEWAY,
  ),
  'drops repeated IDs, and recovers just in time for a resolution': {
    fault: 'half up',
    dropsRepeatedIds: true,
    create() {
      let isBack = false;
      return ({ message, atMs }) => {
        isBack ||= message.kind === 'ended' || atMs > 4 * HOUR_MS;
        return isBack ? GOOD : BAD_GATEWAY;
      };
    },
  },
  'drops repeated IDs, and fails half of all requests': {
    ...halfUp(({ roll }) => roll < 0.5),
    dropsRepeatedIds: true,
  },
  'drops repeated IDs, acts on alerts and resets the connection': {
    ...failsOn('began', CRASHES),
    dropsRepeatedIds: true,
  },
  'fails on one resolution, and later on everything for a while': {
    fault: 'ended',
    later: [aboutAlert('accepted', 'began', 4.2 * HOUR_MS), aboutAlert('delayed', 'began', 4.5 * HOUR_MS)],
    create() {
      let stuckId: string | undefined;
      return ({ message: { id, kind }, atMs }) => {
        const isStuck = kind === 'ended' && id === (stuckId ??= id);
        return isStuck || (atMs >= 4.5 * HOUR_MS && atMs < 6 * HOUR_MS) ? BAD_GATEWAY : GOOD;
      };
    },
  },
};

const MAIL_SERVERS: Record<string, Kind> = {
  'has a full mailbox for a while': {
    fault: 'clear',
    create: (isDown) => (request) => (isDown(request) && request.recipient === 'b' ? FULL_MAILBOX : GOOD),
  },
  'has full mailboxes, and then rejects the password': {
    fault: 'clear',
    create: (isDown) => (request) => {
      const shifted = (hours: number): boolean =>
        isDown({ ...request, atMs: request.atMs + hours * HOUR_MS });
      if (isDown(request)) return REFUSED;
      return shifted({ a: 0, b: 0.3, c: 0.6 }[request.recipient] ?? 0) ? FULL_MAILBOX : GOOD;
    },
  },
};

const CHANNELS = {
  webhook: testChannel('webhook', 'http://127.0.0.1:1/'),
  chat: testChannel('slack', 'http://127.0.0.1:1/'),
  mail: testChannel('email', 'smtp://mail', { to: ['a', 'b', 'c'] }),
};

/** The pause has stopped growing after this time. */
const LASTING_MS = 15 * MINUTE_MS;
/** An hour, and the pause until the next attempt. */
const REPORTED_WITHIN_MS = HOUR_MS + 15 * MINUTE_MS;
const MAX_ATTEMPTS_AFTER_REPLACEMENT = 25;

/** Returns the invariants that the run breaks. */
async function check(
  type: keyof typeof CHANNELS,
  { fault, create, dropsRepeatedIds, later: extra = [] }: Kind,
  seed: number,
): Promise<string[]> {
  const [channel, random] = [CHANNELS[type], randomOf(seed)];
  const messages = [...incidentsOf(random, channel), ...extra];
  const fromMs = random() * HOUR_MS;
  const toMs = fromMs + random() ** 2 * 6 * HOUR_MS;
  const restartsMs = seed % 2 === 0 ? [2, 4].map((hours) => Math.round(random() * hours * HOUR_MS)) : [];
  const receiver = create(({ atMs }) => atMs >= fromMs && atMs < toMs);
  const untilMs = (fault === 'ended' || fault === 'updated' ? 7 : 16) * HOUR_MS;
  const run = await play({ channel, receiver, messages, restartsMs, untilMs, random });
  const isRestartIn = (startMs: number, endMs: number): boolean =>
    restartsMs.some((atMs) => atMs >= startMs && atMs <= endMs);
  // The run can end in the middle of a round of retries.
  const lastRound = run.requests.findLastIndex(
    ({ atMs }, index, all) => atMs - (all[index - 1]?.atMs ?? 0) > MINUTE_MS,
  );
  const finished = run.left.length > 0 ? run.requests.slice(0, lastRound) : run.requests;
  const isOutage = fault === 'clear' || fault === 'ambiguous';
  const broken = new Set<string>();
  const require = (holds: boolean, invariant: string): void => {
    if (!holds) broken.add(invariant);
  };

  for (const recipient of recipientsOf(channel)) {
    const requests = finished.filter((each) => each.recipient === recipient);
    const of = ({ id }: AlertMessage) => requests.filter(({ message }) => message.id === id);
    const acceptedMs = (message: AlertMessage) => of(message).find(({ error }) => error === null)?.atMs;
    const accepted = requests.filter(({ error }) => error === null).map(({ message }) => message.id);
    const processed = requests
      .filter(({ error, acts }) => error === null || acts)
      // Only a webhook is advised to drop repeated IDs.
      .filter(
        ({ sentId }, index, all) =>
          !dropsRepeatedIds ||
          type !== 'webhook' ||
          all.findIndex((each) => each.sentId === sentId) === index,
      )
      .map(({ message }) => message);
    const laterOf = (message: AlertMessage) =>
      messages.slice(messages.indexOf(message) + 1).filter(({ alert }) => alert?.id === message.alert?.id);
    const canProcess = (message: AlertMessage) =>
      processed.some(({ id }) => id === message.id) || message.kind !== fault;

    for (const message of messages) {
      const { atMs, id, kind } = message;
      const deadlineMs = atMs + MINUTE_MS;
      const wasDown = requests.some(
        ({ atMs: triedMs, error, takesMs = 100 }) =>
          error !== null &&
          error.suspect !== 'message' &&
          triedMs <= deadlineMs &&
          triedMs + takesMs + (error.waitMs ?? 0) >= atMs,
      );
      const isExcused =
        (fault === 'clear' && wasDown) ||
        (type === 'mail' && fault === 'clear' && atMs < toMs && deadlineMs > fromMs);
      require((of(message)[0]?.atMs ?? Infinity) <= deadlineMs ||
        isExcused ||
        isRestartIn(atMs, deadlineMs), '1: a new message is attempted within a minute');
      require(kind === fault || acceptedMs(message) !== undefined, '3: nothing is lost');
      require(of(message).every(
        (each) => each.sentId === id || each.atMs > (acceptedMs(message) ?? Infinity),
      ), '3: a retry keeps its ID');
      require(kind !== 'ended' || !run.discarded.has(id), '4: a resolution is never given up');
      if (!laterOf(message).some(canProcess) && canProcess(message))
        require(processed.findLast(({ alert }) => alert?.id === message.alert?.id)?.id ===
          id, '4: the last thing processed about an alert is its newest state');
      const replacedMs = Math.min(...laterOf(message).map((later) => acceptedMs(later) ?? Infinity));
      if (kind === fault && fault !== 'updated' && replacedMs < Infinity) {
        const countedFromMs = Math.max(replacedMs, ...restartsMs);
        const attempts = of(message).filter((each) => each.atMs > countedFromMs).length;
        require(attempts <=
          MAX_ATTEMPTS_AFTER_REPLACEMENT, '5: a replaced message has a bounded number of attempts');
        require(run.discarded.has(id) && run.reports.length > 0, '5: giving up is recorded and reported');
      }
    }
    // A period lasts from the first message after an accepted one until that or a later one is accepted.
    for (const [index, { atMs }] of messages.entries()) {
      const previous = messages[index - 1];
      const startsPeriod = previous === undefined || (acceptedMs(previous) ?? Infinity) < atMs - 1000;
      const endMs = Math.min(untilMs, ...messages.slice(index).map((each) => acceptedMs(each) ?? Infinity));
      if (startsPeriod && endMs - atMs > REPORTED_WITHIN_MS)
        require(run.reports.some(
          (each) => each.atMs > atMs && each.atMs <= atMs + REPORTED_WITHIN_MS,
        ), '6: each failing period is reported');
    }
    if (messages.slice(-1).some(({ id }) => accepted.includes(id)))
      require(!run.isBlocked, '7: alerts.alive is pinged once the newest message is accepted');
    const ids = messages.map(({ id }) => id);
    const arrivals = [...new Set(accepted)];
    // An ambiguous outage can end between two requests of one round. The order is then restored by repeats.
    const firstBack = requests.find(({ atMs }) => atMs >= toMs);
    const lastFailure = requests.findLast(({ atMs, error }) => error !== null && atMs < toMs);
    const endsInRound = firstBack && lastFailure && firstBack.atMs - lastFailure.atMs <= 30_000;
    if (fault === 'clear' || (fault === 'ambiguous' && !endsInRound))
      require(String(arrivals) === String(ids), '3: everything arrives in order after an outage');
    if (fault === 'clear' && restartsMs.length === 0)
      require(accepted.length === ids.length, '3: nothing arrives twice after a clear outage');
    const isRetriedForever = run.left.some(({ message }) => message.kind === fault);
    const isShownDespiteStatus = requests.some(({ error, acts }) => acts && error?.isUnanswered !== true);
    if (type !== 'webhook' && !(isRetriedForever && isShownDespiteStatus))
      require(processed.at(-1)?.id ===
        messages.findLast(canProcess)?.id, "4: a chat's last message is its newest");
  }

  const logins = [...new Map(run.requests.map((each) => [each.index, each])).values()];
  const arrivalMsOf = (id: string): number =>
    logins.find(({ message, error }) => message.id === id && error === null)?.atMs ?? Infinity;
  const arrivalsMs = messages.map(({ id }) => arrivalMsOf(id));
  const changesMs = [
    ...messages.map(({ atMs }) => atMs),
    ...arrivalsMs,
    ...restartsMs,
    ...(isOutage ? [fromMs, toMs] : []),
  ];
  const isLasting = (startMs: number, endMs: number): boolean =>
    changesMs.every((atMs) => atMs < startMs - LASTING_MS || atMs > endMs);
  const limited = logins.filter(({ error }) => error?.suspect !== 'address');
  for (const [index, { atMs }] of fault === 'half up' ? [] : limited.entries()) {
    const sixthMs = limited[index + 5]?.atMs ?? Infinity;
    const isFailing = limited.slice(index, index + 6).some(({ error }) => error !== null);
    require(sixthMs - atMs >= 5 * MINUTE_MS ||
      !isFailing ||
      !isLasting(atMs, sixthMs), '2: a lasting failure causes at most five requests in five minutes');
  }
  const overtakingMs = messages.flatMap(({ id, atMs }, index) => {
    const arrivalMs = arrivalMsOf(id);
    return messages.slice(0, index).some((earlier) => arrivalMsOf(earlier.id) > arrivalMs) ? atMs : [];
  });
  // A report belongs to the period of the message that it is about, which can have ended by then.
  const periods = run.reports.map(({ id, atMs }) => {
    const sinceMs = messages.find((each) => id.startsWith(`${each.id}-`))?.atMs ?? 0;
    return [...run.emptiedMs.filter((each) => each < atMs), ...overtakingMs.filter((each) => each < sinceMs)]
      .length;
  });
  const mailboxes = run.requests.some(({ error }) => error?.suspect === 'address') ? 3 : 1;
  require([...Map.groupBy(periods, Number).values()].every(
    ({ length }) => length <= mailboxes,
  ), '6: the other channels hear of a failure once per period');
  return [...broken].map((invariant) => `seed ${seed}: ${invariant}`);
}

describe.each(['webhook', 'chat', 'mail'] as const)('a %s receiver', (type) => {
  it.each(Object.entries({ ...RECEIVERS, ...(type === 'mail' && MAIL_SERVERS) }))(
    'that %s',
    { timeout: Math.max(SEEDS * 1000, 30_000) },
    async (_title, kind) => {
      const broken: string[] = [];
      for (let seed = 1; seed <= SEEDS; seed += 1) broken.push(...(await check(type, kind, seed)));
      expect(broken).toEqual([]);
    },
  );
});
