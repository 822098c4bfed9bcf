import { expect, it } from 'vitest';
import type { Delivery } from '../../wire/incident.ts';
import { type Reportable, entryReportedBy } from './deliveries.ts';

const LOG: (Reportable & { name: string })[] = [
  { name: 'a down', atMs: 0, level: 'degraded', problems: ['a'] },
  { name: 'b down', atMs: 10, level: 'degraded', problems: ['b'] },
  { name: 'acknowledged', atMs: 30, level: null, problems: [], kind: 'acknowledged' },
  { name: 'a back', atMs: 40, level: 'ok', problems: ['a'] },
  { name: 'b back', atMs: 50, level: 'ok', problems: ['b'] },
];
const SENT: Delivery = {
  messageId: 'm',
  channel: 'slack',
  atMs: 15,
  title: '',
  text: '',
  state: 'delivered',
  finishedAtMs: 16,
  error: null,
};

it.each<[string, Partial<Delivery>, string | undefined]>([
  ['the change of its problem, not a later one of another', { kind: 'began', problems: ['a'] }, 'a down'],
  ['the last of its changes', { kind: 'ended', atMs: 65, problems: ['a', 'b'] }, 'b back'],
  ['no change that followed it', { kind: 'updated', atMs: 45, problems: ['b'] }, 'b down'],
  ['the start of an outage that was already over', { kind: 'began', atMs: 65, problems: ['a'] }, 'a down'],
  ['its acknowledgment', { kind: 'acknowledged', atMs: 30, problems: [] }, 'acknowledged'],
  ['nothing if it is a reminder', { kind: 'reminder', problems: [] }, undefined],
  ['nothing if an older version sent it', {}, undefined],
])('attaches a delivery to %s', (_, fields, name) => {
  expect(entryReportedBy({ ...SENT, ...fields }, LOG)?.name).toBe(name);
});
