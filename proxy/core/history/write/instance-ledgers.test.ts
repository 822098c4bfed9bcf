import { expect, it } from 'vitest';
import { instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { createInstanceLedgers } from './instance-ledgers.ts';

it('stores neither the CPU allowance nor a change of it', () => {
  const stored: unknown[] = [];
  const ledgers = createInstanceLedgers(({ value }) => stored.push(value));
  for (const cpuAllowance of ['50%', '25ms/100ms'])
    ledgers.update(snapshotOf(), () => [instance('a', 'node-1', { cpuAllowance })]);
  expect(stored).toEqual([instance('a', 'node-1')]);
});
