import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import { type DeliveryError, explainStatus, retryable } from '../delivery/errors.ts';
import { aboutAlert } from '../testing/delivery-world.ts';
import type { Progress } from './backlog.ts';
import { RecipientQueue } from './recipient-queue.ts';

const REFUSAL = explainStatus(500, '');
const NO_RESPONSE = { ...REFUSAL, isUnanswered: true } as const;

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

type Respond = (id: string, attempt: number) => DeliveryError | null;

/** Messages whose IDs start with the same letter belong to one alert. An ID with `!` is a resolution. */
function setUp(ids: string[], isReadByPeople = true) {
  const tried: string[] = [];
  const accepted: string[] = [];
  /** The final state of each message that has left the queue. */
  const finished: string[] = [];
  const queue = new RecipientQueue({
    recipient: '',
    isReadByPeople,
    retryDelayMs: 1000,
    onRepeat: ({ id }, change) => {
      if (change === 'released') finished.push(`${id} delivered`);
    },
  });
  const add = (id: string, progress?: Progress) =>
    queue.add(
      { ...aboutAlert(id.charAt(0), id.includes('!') ? 'ended' : 'began', Date.now()), id },
      undefined,
      progress,
    );
  const run = (respond: Respond, attempts = 100) => {
    for (let count = 0; count < attempts && queue.next !== undefined; count += 1) {
      vi.advanceTimersByTime(Math.max(0, queue.next.dueMs - performance.now()));
      const turn = queue.next;
      const { id } = turn.entry.message;
      const error = respond(id, tried.push(id) - 1);
      if (error === null) accepted.push(id);
      const attempt = queue.settle(turn, error, performance.now(), Date.now());
      if (attempt.state !== 'retry' && !('isAhead' in attempt)) finished.push(`${id} ${attempt.state}`);
    }
    return { accepted, finished };
  };
  for (const id of ids) add(id);
  return { queue, add, run, tried };
}

it('keeps a message that is refused, and sends each later one once', () => {
  expect(setUp(['a', 'b', 'c']).run((id) => (id === 'a' ? REFUSAL : null))).toEqual({
    accepted: ['b', 'c'],
    finished: ['b delivered'],
  });
});

it('gets past several such messages', () => {
  expect(setUp(['a', 'b', 'c']).run((id) => (id === 'c' ? null : REFUSAL))).toEqual({
    accepted: ['c'],
    finished: [],
  });
});

it('repeats only the latest message of its incident and of the channel after a late one', () => {
  const ids = ['a1', 'a2', 'a3', 'b1', 'b2', 'c1'];
  const { accepted } = setUp(ids).run((id, attempt) => (id === 'a1' && attempt < 25 ? REFUSAL : null));
  expect(accepted).toEqual([...ids.slice(1), 'a1', 'a3', 'c1']);
});

it('repeats nothing if the overtaken message is rejected for good', () => {
  expect(
    setUp(['a', 'b']).run((id, attempt) => (id === 'b' ? null : explainStatus(attempt < 50 ? 500 : 400, ''))),
  ).toEqual({ accepted: ['b'], finished: ['b delivered', 'a failed'] });
});

it.each([2, 3, 4, 5].flatMap((period) => [[period, 'a chat'] as const, [period, 'a program'] as const]))(
  'loses nothing and ends with the current state if one request in %i to %s succeeds',
  (period, reader) => {
    const ids = ['a1', 'b1', 'a2', 'b2'];
    for (let recovery = 0; recovery < 20; recovery += 1) {
      const { accepted, finished } = setUp(ids, reader === 'a chat').run(
        (_id, attempt) => (attempt >= recovery && (attempt - recovery) % period === 0 ? null : REFUSAL),
        200,
      );
      expect(finished.toSorted()).toEqual(ids.map((id) => `${id} delivered`).toSorted());
      expect(new Set(accepted)).toEqual(new Set(ids));
      expect([accepted.findLast((id) => id.startsWith('a')), accepted.at(-1)]).toEqual(['a2', 'b2']);
    }
  },
);

it('keeps a refused message for as long as no later one is accepted', () => {
  expect(setUp(['a', 'b']).run(() => REFUSAL)).toEqual({ accepted: [], finished: [] });
});

it('loses nothing and ends in order, whenever a failing receiver recovers', () => {
  for (let recovery = 0; recovery < 20; recovery += 1) {
    const { accepted, finished } = setUp(['a', 'b', 'c']).run((_id, attempt) =>
      attempt < recovery ? REFUSAL : null,
    );
    expect(accepted.slice(-3)).toEqual(['a', 'b', 'c']);
    expect(finished).toEqual(['a delivered', 'b delivered', 'c delivered']);
  }
});

it.each([
  ['refused connections', retryable('refused')],
  ['status 502', explainStatus(502, '')],
])('delivers everything in order after a month of %s', (_title, error) => {
  const { run, queue } = setUp(['a', 'b', 'a!'], false);
  while (Date.now() < 30 * DAY_MS || queue.next?.role !== 'opens') run(() => error, 1);
  expect(run(() => null).accepted).toEqual(['a', 'b', 'a!']);
});

it.each([
  ['a refused connection', retryable('refused')],
  ['a rate limit', explainStatus(429, '')],
  ['a failed login', explainStatus(401, '')],
  ['a requested delay', explainStatus(500, '30')],
])('tries no later message after %s', (_title, error) => {
  expect(setUp(['a', 'b']).run((id) => (id === 'a' ? error : null))).toEqual({ accepted: [], finished: [] });
});

it('retries a new message promptly although an overtaken one has failed for long', () => {
  const { run, add, queue } = setUp(['a', 'b']);
  run((id) => (id === 'a' ? REFUSAL : null), 30);
  add('c');
  run(() => REFUSAL, 1);
  expect(queue.next).toMatchObject({ entry: { message: { id: 'c' } }, dueMs: performance.now() + 1000 });
});

it('lets a new message wait for a pause that the receiver has asked for', () => {
  const { run, add, queue } = setUp(['a']);
  run(() => explainStatus(429, '600'), 1);
  add('b');
  expect(queue.next?.dueMs).toBe(600_000);
});

it.each([
  ['an unanswered message to a chat', NO_RESPONSE, true],
  ['a message on which a program fails', REFUSAL, false],
])('follows the retries of %s with the current state before it pauses', (_title, error, isReadByPeople) => {
  const { run, queue, tried } = setUp(['a', 'a!'], isReadByPeople);
  const respond = (id: string) => (id === 'a' ? error : null);
  run(respond, 7);
  const beforePauses = new Set<string | undefined>();
  while (queue.next !== undefined) {
    run(respond, 1);
    if (queue.next === undefined || queue.next.dueMs > performance.now() + 30_000)
      beforePauses.add(tried.at(-1));
  }
  expect([...beforePauses]).toEqual(['a!']);
});

it.each([
  ['a chat', true, 5],
  ['a program', false, 10],
])('gives up a replaced message to %s, with few duplicates', (_title, isReadByPeople, copies) => {
  const { accepted, finished } = setUp(['a', 'a!'], isReadByPeople).run((id) =>
    id === 'a' ? REFUSAL : null,
  );
  expect(finished).toEqual(['a failed', 'a! delivered']);
  expect(accepted.length).toBeLessThanOrEqual(copies);
  expect(Date.now()).toBeLessThan(2 * HOUR_MS);
});

it('keeps a replaced message while the whole receiver fails', () => {
  const { run } = setUp(['a', 'a!']);
  run((id) => (id === 'a' ? REFUSAL : null), 8);
  run(() => REFUSAL, 200);
  expect(run(() => null).finished).toEqual(['a delivered', 'a! delivered']);
});

it('gives up an overtaken message after a week, unless it is a resolution', () => {
  const { run } = setUp(['a', 'b!', 'c']);
  expect(run((id) => (id === 'c' ? null : REFUSAL), 3900).finished).toEqual([]);
  expect(run(() => REFUSAL, 500).finished).toEqual(['a failed']);
});

it('sends a new message at once after a restart, without repeating those that are ahead', () => {
  const { add, run } = setUp([]);
  add('refused', 'waiting');
  add('ahead', 'ahead');
  add('new');
  expect(run((id) => (id === 'refused' ? REFUSAL : null), 3).accepted).toEqual(['new']);
  expect(Date.now()).toBeLessThanOrEqual(1000);
});

it('repeats a stored message that is ahead of nothing', () => {
  const { add, run } = setUp([]);
  add('a!', 'ahead');
  expect(run(() => null)).toEqual({ accepted: ['a!'], finished: ['a! delivered'] });
});

it('does not give up an alert because its acknowledgment was accepted', () => {
  const { queue, run } = setUp(['a'], false);
  queue.add(aboutAlert('a', 'acknowledged', 0), undefined);
  expect(run((id) => (id === 'a' ? REFUSAL : null)).finished).toEqual([]);
});

it('does not repeat that a member is ready because an earlier announcement fails', () => {
  const { queue, run } = setUp([], false);
  for (const event of ['paused', 'ready'] as const) {
    const maintenance = { cluster: 'prod', run: 'run', event, member: 'node-2' };
    queue.add(
      { id: event, kind: 'maintenance', atMs: 0, title: '', text: '', link: null, alert: null, maintenance },
      undefined,
    );
  }
  expect(run((id) => (id === 'paused' ? REFUSAL : null)).accepted).toEqual(['ready']);
});
