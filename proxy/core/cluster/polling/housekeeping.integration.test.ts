import { expect, test } from 'vitest';
import { MINUTE, SECOND } from '#core/domain/testing/snapshots.ts';
import type { Operation } from '#core/wire/operation.ts';
import { type Watching, startCluster } from '#testing/watch.ts';

const everListed = ({ snapshots }: Watching, description: string): Operation[] => {
  const all = snapshots.flatMap(({ operations }) => operations);
  return [...new Map(all.map((each) => [each.id, each])).values()].filter(
    (each) => each.description === description,
  );
};

test.each(['viewer', 'admin'] as const)(
  'counts each run of the housekeeping of LXD 6.10 once, instead of listing it, as %s',
  async (who) => {
    const { watch, pass } = await startCluster({ version: 'lxd-6.10', who, instances: 0 });
    const watching = watch({ intervalMs: 10 * SECOND });
    await pass(5 * MINUTE + 30 * SECOND);
    expect(everListed(watching, 'Synchronizing operations')).toHaveLength(1);
    expect(watching.register.repeatedOperations.takeCounts(Infinity)).toMatchObject([
      { description: 'Synchronizing operations', repeats: { count: 3 * 5 - 1 } },
    ]);
  },
);

test.each(['lxd-6.10', 'incus-7'] as const)(
  "lists each of a user's equal operations on %s",
  async (version) => {
    const { sim, watch, pass, until } = await startCluster({ version, who: 'admin', instances: 0 });
    const watching = watch({ intervalMs: 10 * SECOND });
    await until(() => expect(watching.latest().rings.events.status).toBe('ok'));
    const description = 'Creating storage volume';
    for (let index = 0; index < 60; index += 1) {
      await sim.control.startOperation({ member: 'node-1', description, project: 'default', seconds: 0.01 });
      await pass(SECOND);
    }
    expect(everListed(watching, description)).toHaveLength(60);
  },
);
