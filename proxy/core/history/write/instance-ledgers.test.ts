import { expect, it } from 'vitest';
import { instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { instanceKind, instanceName } from '../facts.ts';
import { createInstanceLedgers } from './instance-ledgers.ts';

it('stores each change of the CPU allowance', () => {
  const stored: unknown[] = [];
  const ledgers = createInstanceLedgers(({ value }) => stored.push(value));
  for (const cpuAllowance of ['50%', '25ms/100ms'])
    ledgers.update(snapshotOf(), () => [instance('a', 'node-1', { cpuAllowance })]);
  expect(stored).toMatchObject([{ cpuAllowance: '50%' }, { cpuAllowance: '25ms/100ms' }]);
});

it('replaces a record of 1.7 only once the limits have been read', () => {
  const stored: unknown[] = [];
  const ledgers = createInstanceLedgers(({ value }) => stored.push(value));
  const old = instance('a', 'node-1');
  ledgers.restore([{ kind: instanceKind('node-1'), name: instanceName(old), fromMs: 0, value: old }]);
  for (const each of [old, instance('a', 'node-1', { hasAllLimits: true })])
    ledgers.update(snapshotOf(), () => [each]);
  expect(stored).toEqual([{ ...old, hasAllLimits: true }]);
});
