import { expect, it } from 'vitest';
import type { InstanceGroup } from '#core/wire/account.ts';
import { tally } from './instance-groups.ts';

const restartedOn = (member: string): InstanceGroup => ({
  state: 'restarted',
  member,
  instances: [{ project: 'default', name: `db-${member}` }],
  count: 30,
  startedAtMs: 0,
  witnessed: true,
  endedAtMs: 1000,
});

it('counts the restarted instances without a recorded name once for each member', () => {
  expect(tally(['h1', 'h1'].map(restartedOn)).total).toBe(30);
  expect(tally(['h1', 'h2'].map(restartedOn)).total).toBe(60);
});
