import { expect, test } from 'vitest';
import type { DataGap } from '#core/wire/history-point.ts';
import type { Fact } from '../store.ts';
import { instanceSpans, readabilityOf } from './instance-spans.ts';

function list(fromMs: number, isFresh = true): Fact {
  const poll = { status: 'ok', failure: null, failingSinceMs: null, observed: 'fresh', everyMs: 1 };
  const instances = isFresh ? poll : { ...poll, status: 'failed', observed: fromMs };
  const others = {
    state: poll,
    resources: poll,
    pools: poll,
    operations: poll,
    warnings: poll,
    events: poll,
  };
  return { kind: 'rings', name: '', fromMs, value: { ...others, instances } };
}

const INSTANCE = {
  name: 'db-1',
  project: 'default',
  type: 'container',
  architecture: 'x86_64',
  description: '',
  ephemeral: false,
  profiles: [],
  stateful: false,
  createdAtMs: null,
  lastUsedAtMs: null,
};
const on = (location: string, fromMs: number, status: string | null, fields = {}): Fact => ({
  kind: `instance@${location}`,
  name: 'default/db-1',
  fromMs,
  value: status === null ? null : { ...INSTANCE, location, status, ...fields },
});

const spansOf = (facts: Fact[], gaps: DataGap[] = []) =>
  instanceSpans({
    interruptions: [],
    facts,
    readability: readabilityOf(facts, []),
    gaps,
    fromMs: 10,
    toMs: 100,
    unreadable: [],
  }).map(({ fromMs, toMs, state, status, member }) => `${fromMs}-${toMs} ${status ?? state} ${member}`);

test('tracks an instance through creation, a move and deletion', () => {
  const facts = [on('a', 20, 'Running'), on('b', 40, 'Running'), on('a', 40, null), on('b', 50, 'Stopped')];
  expect(spansOf([list(0), ...facts, on('b', 60, null)])).toEqual([
    '10-20 absent null',
    '20-40 Running a',
    '40-50 Running b',
    '50-60 Stopped b',
    '60-100 absent null',
  ]);
});

test('is unknown during data gaps, failing lists and the Unknown status', () => {
  const facts = [list(0), on('a', 0, 'Running'), list(40, false), list(50), on('a', 60, 'Unknown')];
  expect(spansOf(facts, [{ fromMs: 5, toMs: 30, cause: 'not-running' }])).toEqual([
    '10-30 unknown a',
    '30-40 Running a',
    '40-50 unknown a',
    '50-60 Running a',
    '60-100 unknown a',
  ]);
});

test('does not treat the Error status on an offline member as observed', () => {
  const offline = {
    kind: 'lane',
    name: 'member:a',
    fromMs: 30,
    value: { status: 'Offline', ours: 'silent' },
  };
  expect(spansOf([list(0), on('a', 0, 'Running'), offline, on('a', 31, 'Error')])).toEqual([
    '10-30 Running a',
    '30-100 unknown a',
  ]);
});

test('marks the time in which an instance is down with its host', () => {
  const lost = on('a', 30, 'Unknown', { downWithHost: true });
  const facts = [list(0), on('a', 0, 'Running'), lost, on('a', 60, 'Running')];
  const readability = readabilityOf(facts, []);
  const range = { gaps: [], fromMs: 10, toMs: 100, unreadable: [] };
  const spans = instanceSpans({ interruptions: [], facts, readability, ...range });
  expect(spans.filter((span) => span.downWithHost)).toMatchObject([{ fromMs: 30, toMs: 60 }]);
});
