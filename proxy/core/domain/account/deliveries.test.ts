import { expect, it } from 'vitest';
import type { Delivery } from '#core/wire/incident.ts';
import { type Reportable, deliveriesByEntry, entryReportedBy } from './deliveries.ts';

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

it.each<[string, string, Partial<Delivery>, (string | undefined)[]]>([
  ['detaches a first alert and a follow-up that would stand above it', 'b', { problems: ['a'] }, [undefined]],
  ['detaches a follow-up above a first alert that has no entry', 'c', { problems: ['a'] }, [undefined]],
  ['attaches messages that are in the order of the log', 'a', { problems: ['b'] }, ['a down', 'b down']],
  ['attaches a follow-up to the entry of the first alert', 'a', { problems: ['a'] }, ['a down']],
  ['orders each channel separately', 'b', { problems: ['a'], channel: 'mail' }, ['b down', 'a down']],
])('%s', (_, firstProblem, followUp, names) => {
  const sent: Delivery[] = [
    { ...SENT, kind: 'began', problems: [firstProblem] },
    { ...SENT, kind: 'updated', atMs: 35, ...followUp },
    { ...SENT, kind: 'ended', atMs: 65, problems: ['a', 'b'] },
  ];
  expect([...deliveriesByEntry(sent, LOG).keys()].map((each) => each?.name)).toEqual([...names, 'b back']);
});
