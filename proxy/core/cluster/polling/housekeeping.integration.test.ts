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
  'lists the housekeeping of LXD 6.10 only if it fails, as %s',
  async (who) => {
    const { sim, watch, pass } = await startCluster({ version: 'lxd-6.10', who, instances: 0 });
    const watching = watch({ intervalMs: 10 * SECOND });
    await pass(5 * MINUTE + 30 * SECOND);
    const description = 'Synchronizing operations';
    await sim.control.startOperation({ member: 'node-2', description, seconds: 0.01, error: 'locked' });
    await pass(SECOND);
    expect(everListed(watching, description)).toMatchObject([{ location: 'node-2', err: 'locked' }]);
    expect(watching.register.repeatedOperations.takeCounts(Infinity)).toEqual([]);
  },
);

test.each(['viewer', 'admin'] as const)('counts each run of an unknown task once, as %s', async (who) => {
  const { sim, watch, pass, until } = await startCluster({ version: 'lxd-6.10', who, instances: 0 });
  const watching = watch({ intervalMs: 10 * SECOND });
  await until(() => expect(watching.latest().rings.events.status).toBe('ok'));
  const description = 'Polishing the widgets';
  for (let index = 0; index < 44; index += 1) {
    await sim.control.startOperation({ member: 'node-1', description, seconds: 0.01 });
    await pass(SECOND);
  }
  expect(everListed(watching, description)).toHaveLength(30);
  expect(watching.register.repeatedOperations.takeCounts(Infinity)).toMatchObject([
    { description, repeats: { count: 14 } },
  ]);
});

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
