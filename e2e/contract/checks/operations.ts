import { afterEach, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { Cancellable } from '../../clusters/cluster.ts';
import { read } from '../responses.ts';
import { eventually } from '../eventually.ts';
import { Operation, Operations } from '../shapes/operation.ts';
import { firstOf, TRUSTED, type Caller, type Subject } from '../subject.ts';

const OPERATIONS = '/1.0/operations';
const FINAL = 200;

/** Checks background operations and the data that they expose. */
export function operationChecks(subject: () => Subject): void {
  const begun: Cancellable[] = [];
  const keep = <T extends Cancellable>(operation: T): T => {
    begun.push(operation);
    return operation;
  };
  afterEach(async () => {
    for (const operation of begun.splice(0)) await operation.cancel();
  });

  const listed = async (caller: Caller, query = '') =>
    Operations.parse(await read(subject().as(caller), `${OPERATIONS}?recursion=1${query}`));
  /** Returns the trusted callers that can see a matching operation. */
  const whoFinds = async (isIt: (operation: Operation) => boolean, query = '') => {
    const lists = await Promise.all(TRUSTED.map((caller) => listed(caller, query)));
    return TRUSTED.filter((_, index) =>
      Object.values(lists[index] ?? {})
        .flat()
        .some(isIt),
    );
  };

  describe('the operations', () => {
    it('are listed by status at every member, as paths or in full', async () => {
      const { cluster, as } = subject();
      const token = keep(await cluster.makeJoinToken('never-joins'));
      const download = keep(await cluster.startLongOperation());
      for (const name of cluster.memberNames) {
        const client = as('admin', name);
        const lists = Operations.parse(await read(client, `${OPERATIONS}?recursion=1`));
        for (const [status, operations] of Object.entries(lists)) {
          for (const operation of operations) expect(operation.status.toLowerCase()).toBe(status);
        }
        const running = lists.running?.map(({ id }) => `${OPERATIONS}/${id}`);
        expect(running).toEqual(expect.arrayContaining([token.operation, download.operation]));
        const paths = z.record(z.string(), z.array(z.string())).parse(await read(client, OPERATIONS));
        expect(paths.running).toEqual(expect.arrayContaining([token.operation, download.operation]));
      }
    });

    it('tell how far they have come, and end when they are cancelled', async () => {
      const { cluster, as } = subject();
      const download = keep(await cluster.startLongOperation());
      const current = async () => Operation.parse(await read(as('admin'), download.operation));
      // Progress may appear shortly after the operation.
      await eventually(async () =>
        expect(await current()).toMatchObject({
          class: 'task',
          description: 'Downloading image',
          status: 'Running',
          may_cancel: true,
          metadata: { download_progress: expect.stringMatching(/\d+%/) },
          err: '',
        }),
      );
      expect(cluster.memberNames).toContain((await current()).location);
      await download.cancel();
      expect((await current()).status_code).toBeGreaterThanOrEqual(FINAL);
    });

    it('give the secrets of tokens away, to restricted certificates too, unless they are hidden', async () => {
      const { cluster, has } = subject();
      const others = has('secrets-hidden') ? [] : ['restrictedWithProjects'];
      const tokens = [await cluster.makeJoinToken('never-joins'), await cluster.makeTrustToken('nobody')];
      for (const { secret } of tokens.map(keep)) {
        expect(secret).toMatch(/^[0-9a-f]{64}$/);
        // Tokens are in the project `default`.
        expect(await whoFinds(({ metadata }) => metadata?.secret === secret)).toEqual(
          cluster.product === 'lxd' ? TRUSTED : ['admin', ...others],
        );
      }
    });

    it('of one project are no secret in LXD 5.0, and cannot be listed together there', async () => {
      const { cluster } = subject();
      const instance = { name: 'made-in-web', project: 'web', member: firstOf(cluster.memberNames) };
      const isIt = ({ resources }: Operation) =>
        JSON.stringify(resources).includes('/1.0/instances/made-in-web');
      const whoSees = async (query = '') => {
        // Its operations stay listed for 5 s.
        await cluster.createInstance(instance);
        await cluster.deleteInstance(instance);
        return whoFinds(isIt, query);
      };
      const isLxd = cluster.product === 'lxd';
      expect(await whoSees('&project=web')).toEqual(isLxd ? TRUSTED : ['admin']);
      expect(await whoSees('&all-projects=true')).toEqual(isLxd ? [] : ['admin']);
      expect(await whoSees()).toEqual([]);
    });
  });
}
