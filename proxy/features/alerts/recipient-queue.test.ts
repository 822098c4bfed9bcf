import { expect, it } from 'vitest';
import { type DeliveryError, explainStatus, retryable } from './delivery/errors.ts';
import { RecipientQueue } from './recipient-queue.ts';
import { messageOf } from './testing/delivery.ts';

const REFUSAL = explainStatus(500, '');

/**
 * Makes up to 100 attempts. Returns what the receiver accepted, and the final state of each message that left the
 * queue. Messages whose IDs start with the same letter belong to one incident.
 */
function run(ids: string[], respond: (id: string, attempt: number) => DeliveryError | null) {
  const accepted: string[] = [];
  const finished: string[] = [];
  const queue = new RecipientQueue('', 1000, ({ id }) => void finished.push(`${id} delivered`));
  const { incident = expect.unreachable() } = messageOf('began');
  for (const id of ids)
    queue.add(
      messageOf('began', { id, alert: null, incident: { ...incident, id: id.charAt(0) } }),
      undefined,
    );
  for (let count = 0; count < 100 && queue.next !== undefined; count += 1) {
    const { id } = queue.next.message;
    const error = respond(id, count);
    if (error === null) accepted.push(id);
    const { attempt } = queue.settle(error, 0);
    if (attempt.state !== 'retry' && !('isAhead' in attempt)) finished.push(`${id} ${attempt.state}`);
  }
  return { accepted, finished };
}

it('keeps a message that is refused, and sends each later one once', () => {
  expect(run(['a', 'b', 'c'], (id) => (id === 'a' ? REFUSAL : null))).toEqual({
    accepted: ['b', 'c'],
    finished: ['b delivered'],
  });
});

it('gets past several such messages', () => {
  expect(run(['a', 'b', 'c'], (id) => (id === 'c' ? null : REFUSAL))).toEqual({
    accepted: ['c'],
    finished: [],
  });
});

it('repeats only the latest message of its incident and of the channel after a late one', () => {
  const ids = ['a1', 'a2', 'a3', 'b1', 'b2', 'c1'];
  const { accepted } = run(ids, (id, attempt) => (id === 'a1' && attempt < 50 ? REFUSAL : null));
  expect(accepted).toEqual([...ids.slice(1), 'a1', 'a3', 'c1']);
});

it('repeats nothing if the overtaken message is rejected for good', () => {
  expect(
    run(['a', 'b'], (id, attempt) => (id === 'b' ? null : explainStatus(attempt < 50 ? 500 : 400, ''))),
  ).toEqual({ accepted: ['b'], finished: ['b delivered', 'a failed'] });
});

it.each([2, 3, 5])(
  'loses nothing and ends with the current state if one request in %i succeeds',
  (period) => {
    const ids = ['a1', 'b1', 'a2', 'b2'];
    for (let recovery = 0; recovery < 20; recovery += 1) {
      const { accepted, finished } = run(ids, (_id, attempt) =>
        attempt >= recovery && (attempt - recovery) % period === 0 ? null : REFUSAL,
      );
      expect(finished.toSorted()).toEqual(ids.map((id) => `${id} delivered`).toSorted());
      expect(new Set(accepted)).toEqual(new Set(ids));
      expect([accepted.findLast((id) => id.startsWith('a')), accepted.at(-1)]).toEqual(['a2', 'b2']);
    }
  },
);

it('keeps a refused message for as long as no later one is accepted', () => {
  expect(run(['a', 'b'], () => REFUSAL)).toEqual({ accepted: [], finished: [] });
});

it('loses nothing and ends in order, whenever a failing receiver recovers', () => {
  for (let recovery = 0; recovery < 20; recovery += 1) {
    const { accepted, finished } = run(['a', 'b', 'c'], (_id, attempt) =>
      attempt < recovery ? REFUSAL : null,
    );
    expect(accepted.slice(-3)).toEqual(['a', 'b', 'c']);
    expect(finished).toEqual(['a delivered', 'b delivered', 'c delivered']);
  }
});

it.each([
  ['a refused connection', retryable('refused')],
  ['a rate limit', explainStatus(429, '')],
  ['status 503', explainStatus(503, '')],
  ['a requested delay', explainStatus(500, '30')],
])('tries no later message after %s', (_title, error) => {
  expect(run(['a', 'b'], (id) => (id === 'a' ? error : null))).toEqual({ accepted: [], finished: [] });
});

it('retries a new message promptly although an overtaken one has failed for long', () => {
  const queue = new RecipientQueue('', 1000, () => {});
  for (const id of ['a', 'b']) queue.add(messageOf('began', { id }), undefined);
  for (let count = 0; count < 30; count += 1)
    queue.settle(queue.next?.message.id === 'a' ? REFUSAL : null, 0);
  queue.settle(retryable('refused'), 0);
  queue.add(messageOf('began', { id: 'c' }), undefined);
  expect(queue.mayOvertake).toBe(true);
  expect([queue.settle(REFUSAL, 0).delayMs, queue.settle(REFUSAL, 0).delayMs]).toEqual([0, 1000]);
  queue.settle(explainStatus(429, '30'), 0);
  expect(queue.mayOvertake).toBe(false);
});

it('follows each retry of an unanswered message with the current state, and then pauses', () => {
  const queue = new RecipientQueue('', 1000, () => undefined);
  for (const id of ['began', 'ended']) queue.add(messageOf('began', { id }), undefined);
  const steps = Array.from({ length: 11 }, () => {
    const id = queue.next?.message.id;
    return [id, queue.settle(id === 'began' ? { ...REFUSAL, isUnanswered: true } : null, 0).delayMs];
  });
  expect(steps.slice(7)).toEqual([
    ['began', 0],
    ['ended', 64_000],
    ['began', 0],
    ['ended', 128_000],
  ]);
});

it('lets a new message overtake at once after a restart, without repeating those that are ahead', () => {
  const queue = new RecipientQueue('', 1000, () => undefined);
  for (const id of ['refused', 'ahead', 'new'])
    queue.add(messageOf('began', { id }), undefined, id === 'ahead');
  expect([queue.settle(REFUSAL, 0).delayMs, queue.next?.message.id]).toEqual([0, 'new']);
});
