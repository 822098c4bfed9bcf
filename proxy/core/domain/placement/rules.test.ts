import { expect, it } from 'vitest';
import { rulesFor } from './rules.ts';

it.each([
  [['6.0.4', '6.0.5', '6.1'], 'fail', 'ignore', false, 'fail'],
  [['6.0.6', '6.23', '7.0.0', '7.1'], 'fail', 'ignore', true, 'fail'],
  [['7.0.1', '7.2', '7.3'], 'fail', 'filter', true, 'fail'],
  [['7.4'], 'stop', 'filter', true, 'fail'],
  [['7.0.2', '7.0.10', '7.5', '7.5.1', '7.10', '8.0.0'], 'stop', 'filter', true, 'restart'],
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

it.each([
  ['5.21.3', true, true, false],
  ['5.21.10', true, false, false],
  ['6.1', true, true, false],
  ['6.9', false, false, false],
  ['6.10', false, false, true],
  ['6.10.2', false, false, true],
])(
  'compares the parts of LXD %s as numbers',
  (version, crashesOnDiskWithoutPool, restoresInOrder, isRestoreExclusive) => {
    const rules = rulesFor({ product: 'lxd', version });
    expect(rules).toMatchObject({ crashesOnDiskWithoutPool, restoresInOrder });
    expect(rules.exclusiveMaintenance.includes('restore')).toBe(isRestoreExclusive);
  },
);
