import { expect, it } from 'vitest';
import { type DeliveryError, explainStatus, retryable } from './delivery/errors.ts';
import { RecipientQueue } from './recipient-queue.ts';
import { messageOf } from './testing/delivery.ts';

const REFUSAL = explainStatus(500, '');

/** Makes up to 100 attempts. Returns what the receiver accepted, and the final state of each message. */
function run(ids: string[], respond: (id: string, attempt: number) => DeliveryError | null) {
  const queue = new RecipientQueue('', 1000);
  for (const id of ids) queue.add(messageOf('began', { id }), undefined);
  const accepted: string[] = [];
  const finished: string[] = [];
  for (let attempt = 0; attempt < 100 && queue.next !== undefined; attempt += 1) {
    const { id } = queue.next.message;
    const error = respond(id, attempt);
    if (error === null) accepted.push(id);
    for (const [message, { state }] of queue.settle(error, 0).settled)
      if (state !== 'retry') finished.push(`${message.id} ${state}`);
  }
  return { accepted, finished };
}

it('discards a message that is refused while later ones are accepted', () => {
  expect(run(['a', 'b', 'c'], (id) => (id === 'a' ? REFUSAL : null))).toEqual({
    accepted: ['b', 'c'],
    finished: ['a failed', 'b delivered', 'c delivered'],
  });
});

it('gets past several such messages', () => {
  expect(run(['a', 'b', 'c'], (id) => (id === 'c' ? null : REFUSAL))).toEqual({
    accepted: ['c'],
    finished: ['a failed', 'b failed', 'c delivered'],
  });
});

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
