import { expect, it } from 'vitest';
import { messageOf } from '../testing/delivery.ts';
import { withDeliveryNote } from './delivery-note.ts';

const MESSAGE = messageOf('began', { atMs: 0 });

it.each([
  ['slack', false, 60_000, ''],
  ['slack', false, 130_000, 'This message was delayed by 2 min. '],
  ['email', true, 30_000, 'This message from 30 s ago is repeated to keep the order. '],
  ['webhook', false, 130_000, ''],
  ['pagerduty', true, 130_000, ''],
] as const)('to %s (repeat: %s) after %i ms starts with "%s"', (type, isRepeat, nowMs, note) => {
  expect(withDeliveryNote({ type }, MESSAGE, isRepeat, nowMs).text).toBe(note + MESSAGE.text);
});
