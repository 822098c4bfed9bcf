import { expect, it } from 'vitest';
import { rulesFor } from './rules.ts';

it.each([
  [['6.0.4', '6.0.5', '6.1'], 'fail', 'ignore', false, 'fail'],
  [['6.0.6', '6.23', '7.0.0', '7.1'], 'fail', 'ignore', true, 'fail'],
  [['7.0.1', '7.2', '7.3'], 'fail', 'filter', true, 'fail'],
  [['7.4', '8.0.0'], 'stop', 'filter', true, 'fail'],
  [['7.0.2', '7.0.10'], 'stop', 'filter', true, 'restart'],
])(
  'selects the rules of Incus %j',
  (versions, withoutTarget, projectGroups, migratesPhysicalNetwork, readyOrFrozenInRestore) => {
    for (const version of versions)
      expect(rulesFor({ product: 'incus', version })).toMatchObject({
        withoutTarget,
        projectGroups,
        migratesPhysicalNetwork,
        readyOrFrozenInRestore,
      });
  },
);
