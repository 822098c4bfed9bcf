import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { withoutLaterFields } from '../differences.ts';
import { Group } from '../shapes/cluster.ts';
import { Failure, Success } from '../shapes/envelope.ts';
import { rowOf, type Subject } from '../subject.ts';

const GROUPS = '/1.0/cluster/groups';
const ODD_NAME = 'räck%3?#';
/** For releases that allow few special characters in names. */
const LESS_ODD_NAME = 'räck%3#1';

export function groupChecks(subject: () => Subject): void {
  const read = async (path: string) => {
    const { as, has } = subject();
    const { status, body } = await as('restricted').ask(path);
    expect(status).toBe(200);
    const { metadata } = Success.parse(body);
    return has('later-fields') ? withoutLaterFields(metadata, 'group') : metadata;
  };

  describe('cluster groups', () => {
    it('are listed as paths, or in full', async () => {
      const { cluster } = subject();
      expect(await read(GROUPS)).toEqual([`${GROUPS}/default`]);
      const groups = z.array(Group).parse(await read(`${GROUPS}?recursion=1`));
      expect(groups).toEqual([
        { name: 'default', description: 'Default cluster group', members: [...cluster.memberNames] },
      ]);
      expect(Group.parse(await read(`${GROUPS}/default`))).toEqual(groups[0]);
    });

    it('return not found for an unknown name', async () => {
      const { status, body } = await subject().as('restricted').ask(`${GROUPS}/nothing`);
      expect(status).toBe(404);
      // LXD: "Cluster group not found", Incus: "Cluster_group not found".
      expect(Failure.parse(body)).toMatchObject({
        error_code: 404,
        error: expect.stringMatching(/not found$/),
      });
    });

    it('may have names that must be encoded', async () => {
      const { cluster, list, has } = subject();
      const name = cluster.memberNames.at(-1) ?? '';
      const odd = has('names-limited') ? LESS_ODD_NAME : ODD_NAME;
      const group = has('ascii-group-names') ? odd.replace('ä', 'a') : odd;
      await cluster.setGroups(name, [group]);
      try {
        const found = Group.parse(await read(`${GROUPS}/${encodeURIComponent(group)}`));
        expect(found).toMatchObject({ name: group, members: [name] });
        expect(rowOf(await list(), name).groups.toSorted()).toEqual(['default', group]);
      } finally {
        await cluster.setGroups(name, []);
      }
      expect(rowOf(await list(), name).groups).toEqual(['default']);
    });
  });
}
