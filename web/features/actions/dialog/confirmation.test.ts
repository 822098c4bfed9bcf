import { expect, it } from 'vitest';
import { isConfirmed, newConfirmation, trackPreview } from './confirmation.ts';

const TYPED = { toType: 'node-2' };
const confirmed = { ...newConfirmation('auto', { db: 2 }), typed: 'node-2', reviewed: true };

it('does not treat the first preview as a change', () => {
  expect(isConfirmed(trackPreview(newConfirmation('auto'), 'auto', { db: 2 }), { toType: null })).toBe(true);
});

it.each([{ db: 2 }, { db: 1 }, {}])('stays confirmed when the risks become %j', (risks) => {
  expect(isConfirmed(trackPreview(confirmed, 'auto', risks), TYPED)).toBe(true);
});

it.each([{ db: 3 }, { web: 1 }])('requires a new confirmation when the risks become %j', (risks) => {
  const next = trackPreview(confirmed, 'auto', risks);
  expect(isConfirmed(next, TYPED)).toBe(false);
  expect(isConfirmed(next, { toType: null })).toBe(false);
});

it('requires a new confirmation when a risk disappears and returns', () => {
  expect(trackPreview(trackPreview(confirmed, 'auto', {}), 'auto', { db: 2 }).worsened).toBe(true);
});

it('starts over, without a notice, for another action', () => {
  expect(trackPreview(confirmed, 'stop', { db: 3 })).toMatchObject({ typed: '', worsened: false });
});
