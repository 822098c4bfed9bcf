import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import { type Group, mergeAlike } from './mount-groups.ts';
import { type Attachment, looksAlike } from './mount-identity.ts';

type Numbered = Attachment & { id: number };

/** The figures span a few times the tolerance, so that many pairs lie on both sides of a cell's edge. */
const attachments = fc
  .array(
    fc.record({
      location: fc.constantFrom('node-1', 'node-2'),
      type: fc.constantFrom('container', 'virtual-machine'),
      fileSystem: fc.constantFrom('ext4', 'nfs', 'tmpfs'),
      device: fc.constantFrom('/dev/sdb', '/dev/sdc', '/srv'),
      disk: fc.constantFrom(undefined, { source: '/srv' }, { source: 'uploads', pool: 'local' }),
      size: fc.integer({ min: 10_000, max: 10_030 }),
      avail: fc.integer({ min: 10, max: 40 }),
    }),
    { minLength: 40, maxLength: 80 },
  )
  .map((all) =>
    all.map(({ location, type, fileSystem, disk, ...figures }, id): Numbered => ({
      id,
      instance: { ...instance(`guest-${id}`, location), type },
      mount: { ...figures, type: fileSystem, path: '/data' },
      device: disk && { ...disk, path: '/data' },
    })),
  );

const areDistinct = (a: Numbered, b: Numbered): boolean => (a.id + b.id) % 5 === 0;
const idsOf = (groups: Group<Numbered>[]): number[][] => groups.map((group) => group.map(({ id }) => id));

test('finds the same groups as a comparison of all pairs', async () => {
  await fc.assert(
    fc.property(attachments, (all) => {
      const expected: Group<Numbered>[] = [];
      for (const each of all) {
        const group = expected.find(([first]) => looksAlike(first, each) && !areDistinct(first, each));
        if (group) group.push(each);
        else expected.push([each]);
      }
      const single = all.map((each): Group<Numbered> => [each]);
      expect(idsOf(mergeAlike(single, areDistinct))).toEqual(idsOf(expected));
    }),
  );
});
