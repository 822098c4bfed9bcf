import { expect, it } from 'vitest';
import type { Action } from '#core/wire/action.ts';
import { lifecycle } from '../testing/snapshots.ts';
import { withOperator } from './operator.ts';

const event = lifecycle(1, { atMs: 60_000, subject: 'db', project: 'default' });

function stop(
  by: string,
  name: string,
  endedAtMs: number | null = null,
): Parameters<typeof withOperator>[1][number] {
  const action: Action = {
    kind: 'change-instances',
    change: 'stop',
    instances: [{ project: 'default', name }],
    force: false,
  };
  return { action, by, startedAtMs: 0, endedAtMs };
}

it.each([
  ['names the user who acted on the instance', [stop('ana', 'db'), stop('bo', 'web')], 'ops', 'ana'],
  ['names nobody if two users qualify', [stop('ana', 'db'), stop('bo', 'db')], 'ops', null],
  ['ignores an earlier action', [stop('ana', 'db', 1000)], 'ops', undefined],
  ['ignores the request of another client', [stop('ana', 'db')], 'other', undefined],
])('%s', (_title, runs, fingerprint, operator) => {
  expect(withOperator(event, runs, fingerprint).operator).toBe(operator);
});
