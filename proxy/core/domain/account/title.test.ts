import { assert, expect, it } from 'vitest';
import type { AccountProblem } from '#core/wire/account.ts';
import { memberDownKey } from '../problems/record.ts';
import { situationOf } from '../problems/situation.ts';
import { MINUTE, NOW_MS, SECOND, member, shuttingDownFor, snapshotOf } from '../testing/snapshots.ts';
import { accountOf } from './account.ts';
import { titleOf } from './title.ts';

function back(name: string, backAtMs: number, bootingAtMs?: number) {
  const { outage, ...disruption } = shuttingDownFor(MINUTE);
  assert(outage);
  const returned = {
    ...outage,
    silentSince: outage.since,
    restarted: true,
    backAtMs,
    ...(bootingAtMs !== undefined && { bootingAtMs }),
  };
  return member(name, { disruption: { ...disruption, phase: 'starting', outage: returned } });
}

it.each([
  { boot: 'before h2 was back', bootingAtMs: NOW_MS - 9 * SECOND, title: 'h2 and h3 are starting' },
  { boot: 'after h2 was back', bootingAtMs: NOW_MS - 3 * SECOND, title: 'h3 is starting' },
  { boot: 'between two later probes', bootingAtMs: undefined, title: 'h3 is starting' },
])('says "$title" if h3 booted $boot', ({ bootingAtMs, title }) => {
  const members = [back('h2', NOW_MS - 7 * SECOND), back('h3', NOW_MS, bootingAtMs)];
  const problems = ['h2', 'h3'].map((name): AccountProblem => ({
    key: memberDownKey(name),
    code: 'offline',
    subject: { kind: 'member', name, member: name },
    params: {},
    severity: 'degraded',
    state: 'recovering',
    startedAtMs: NOW_MS - MINUTE,
    witnessed: true,
    endedAtMs: null,
  }));
  const situation = situationOf(snapshotOf({ members }), NOW_MS);
  expect(titleOf(accountOf(problems, { situation }))?.text).toBe(title);
});
