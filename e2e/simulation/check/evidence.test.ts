import { expect, test } from 'vitest';
import { AlertMessage } from '#core/wire/alerts.ts';
import { isToldBy } from './evidence.ts';
import type { Outage } from './outages.ts';

const DUE_MS = 200;
const outage: Outage = {
  kind: 'member',
  label: 'node-2',
  names: ['node-2'],
  member: 'node-2',
  fromMs: 100,
  toMs: 300,
  unplanned: { fromMs: 100, toMs: 300 },
  dueMs: 110,
  lagMs: 0,
};

function message(atMs: number, name: string, endedAtMs: number | null = null): AlertMessage {
  const problem = {
    key: `member-down/${name}`,
    code: 'offline',
    subject: { kind: 'member', name, member: name },
    params: {},
    severity: 'degraded',
    state: 'present',
    startedAtMs: 0,
    witnessed: true,
    endedAtMs,
  };
  const [open, ended] = endedAtMs === null ? [[problem], []] : [[], [problem]];
  const account = { open, ended, instances: [], rebooted: [], trigger: null, nextStep: null };
  return AlertMessage.parse({
    id: '',
    kind: 'began',
    atMs,
    title: '',
    text: '',
    link: null,
    alert: null,
    account,
  });
}

test.each([
  ['a message that names the member', [message(150, 'node-2')]],
  ['an earlier message that left the member down', [message(50, 'node-2')]],
])('an outage is told by %s', (_title, messages) => {
  expect(isToldBy(messages, outage, DUE_MS)).toBe(true);
});

test.each([
  ['a message about another member', [message(150, 'node-3')]],
  ['a late message', [message(250, 'node-2')]],
  ['the messages of an earlier outage', [message(50, 'node-2'), message(90, 'node-2', 80)]],
  ['a later mention of an earlier outage', [message(150, 'node-2', 80)]],
])('an outage is not told by %s', (_title, messages) => {
  expect(isToldBy(messages, outage, DUE_MS)).toBe(false);
});
