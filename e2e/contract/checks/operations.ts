import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import * as z from 'zod/mini';
import type { Cancellable } from '#e2e/clusters/cluster.ts';
import { listen } from '../events.ts';
import { eventually } from '../eventually.ts';
import { outcomeOf, read } from '../responses.ts';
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

  const listed = async (caller: Caller, query = '') => {
    const { cluster, as, has } = subject();
    const path = `${OPERATIONS}?recursion=1${query}`;
    const hasAccess =
      caller === 'admin' ||
      query.includes('all-projects') ||
      (caller === 'restrictedWithProjects' && query === '');
    if (hasAccess || cluster.product === 'incus' || has('weak-restrictions'))
      return Operations.parse(await read(as(caller), path));
    // Later LXD denies the list of a project where Incus returns an empty one.
    expect(await outcomeOf(as(caller), path)).toBe('403 Certificate is restricted');
    return {};
  };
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

    it('report progress and end when canceled', async () => {
      const { cluster, as, has } = subject();
      const listener = await listen(as('admin'), 'type=operation');
      onTestFinished(() => listener.close());
      const download = keep(await cluster.startLongOperation());
      const current = async () => Operation.parse(await read(as('admin'), download.operation));
      const announced = () =>
        listener.events.findLast(({ metadata }) => download.operation.endsWith(String(metadata.id)))
          ?.metadata;
      // Progress may appear shortly after the operation.
      await eventually(async () =>
        expect(has('progress-only-in-events') ? announced() : await current()).toMatchObject({
          class: 'task',
          description: 'Downloading image',
          status: 'Running',
          may_cancel: true,
          metadata: { download_progress: expect.stringMatching(/\d+%/) },
          err: '',
        }),
      );
      expect((await current()).metadata?.download_progress === undefined).toBe(
        has('progress-only-in-events'),
      );
      expect(cluster.memberNames).toContain((await current()).location);
      await download.cancel();
      expect((await current()).status_code).toBeGreaterThanOrEqual(FINAL);
    });

    it('expose token secrets, even to restricted certificates, unless hidden', async () => {
      const { cluster, has } = subject();
      const join = await cluster.makeJoinToken('never-joins');
      const tokens = [join, await cluster.makeTrustToken('nobody')];
      for (const { secret } of tokens.map(keep)) {
        const isOutsideProjects = secret === join.secret && has('join-tokens-outside-projects');
        const others = has('secrets-hidden') || isOutsideProjects ? [] : ['restrictedWithProjects'];
        expect(secret).toMatch(/^[0-9a-f]{64}$/);
        expect(await whoFinds(({ metadata }) => metadata?.secret === secret)).toEqual(
          has('weak-restrictions') ? TRUSTED : ['admin', ...others],
        );
      }
    });

    it('are visible across projects in LXD 5.0, but cannot be listed together', async () => {
      const { cluster } = subject();
      const instance = { name: 'made-in-web', project: 'web', member: firstOf(cluster.memberNames) };
      const isIt = ({ resources, metadata }: Operation) =>
        JSON.stringify([resources, metadata?.entity_url]).includes('/1.0/instances/made-in-web');
      const whoSees = async (query = '') => {
        // Its operations stay listed for 5 s.
        await cluster.createInstance(instance);
        await cluster.deleteInstance(instance);
        return whoFinds(isIt, query);
      };
      const isOpen = subject().has('weak-restrictions');
      expect(await whoSees('&project=web')).toEqual(isOpen ? TRUSTED : ['admin']);
      expect(await whoSees('&all-projects=true')).toEqual(isOpen ? [] : ['admin']);
      expect(await whoSees()).toEqual([]);
    });
  });
}
