import { describe, expect, test } from 'vitest';
import { MINUTE, SECOND } from '#core/domain/testing/snapshots.ts';
import { startCluster } from '#testing/watch.ts';
import { SCHEDULES } from './list-schedules.ts';

async function begin(fails: (path: string) => boolean = () => false) {
  const cluster = await startCluster({ version: 'lxd-5.21', who: 'viewer', instances: 1 });
  const watching = cluster.watch({ fails, intervalMs: 10 * SECOND });
  await cluster.until(() => expect(watching.latest().rings.events.status).toBe('ok'));
  await cluster.sim.control.startOperation({
    member: 'node-2',
    description: 'Snapshotting instance',
    seconds: 3600,
  });
  const runningAfter = async (ms: number): Promise<number> => {
    await cluster.pass(ms);
    return watching.latest().operations.filter(({ status }) => status === 'Running').length;
  };
  return { ...cluster, runningAfter };
}

test("keeps a task that a viewer's list omits, until its member is down", async () => {
  const { sim, runningAfter } = await begin();
  expect(await runningAfter(3 * MINUTE)).toBe(1);
  await sim.control.kill('node-2');
  expect(await runningAfter(MINUTE)).toBe(0);
});

test('keeps such a task through failed requests, but not for long', async () => {
  const { runningAfter } = await begin((path) => path.startsWith('/1.0/operations/'));
  expect([await runningAfter(MINUTE), await runningAfter(2 * MINUTE)]).toEqual([1, 0]);
});

describe('on a server that withholds the events of operations without a project', () => {
  const START_ERROR = 'Parent device "br9" does not exist';

  /** A list takes `listMs`, which stretches its interval. */
  async function beginIncus({ listMs = 0, evacuationMs = 3 * SECOND, who = 'viewer' as 'viewer' | 'admin' }) {
    const cluster = await startCluster({
      version: 'incus-7.8',
      who,
      instances: 0,
      timings: { evacuationMs },
    });
    const { control } = cluster.sim;
    await control.createInstance({ member: 'node-2', name: 'web', status: 'Running', pool: 'remote' });
    let isBroken = false;
    const watching = cluster.watch({
      slowMs: (path) => (path.startsWith('/1.0/operations?') ? listMs : 0),
      fails: (path) => isBroken && path.startsWith('/1.0/operations'),
    });
    await watching.settled();
    await cluster.pass(MINUTE);
    const resultsOf = async (kind: 'evacuate' | 'restore'): Promise<unknown[]> => {
      const from = watching.snapshots.length;
      void control[kind]('node-2').catch(() => {});
      await cluster.pass(evacuationMs + 20 * SECOND);
      const records = watching.snapshots.slice(from).map(({ members }) => members[1]?.maintenance);
      const ended = records.filter((each) => each?.kind === kind && each.state !== 'running');
      return [...new Set(ended.map((each) => `${each?.state} ${each?.error ?? ''}`.trim()))];
    };
    const breakStart = () => control.setStartError({ name: 'web', error: START_ERROR });
    return { ...cluster, watching, resultsOf, breakStart, breakOperations: () => void (isBroken = true) };
  }

  const SITES = [
    { title: 'that ends between two polls', evacuationMs: 100 },
    { title: 'although the list is slow', listMs: 500, evacuationMs: 40 * SECOND },
  ];
  const failed = [expect.stringMatching(/^failed .*br9/)];

  test.each(SITES)('keeps the error of an evacuation $title', async (site) => {
    const { breakStart, resultsOf } = await beginIncus(site);
    await breakStart();
    expect(await resultsOf('evacuate')).toEqual(failed);
  });

  test.each(SITES)('keeps the error of a restore $title', async (site) => {
    const { breakStart, resultsOf, watching } = await beginIncus(site);
    expect(await resultsOf('evacuate')).toEqual(['done']);
    await breakStart();
    expect(await resultsOf('restore')).toEqual(failed);
    expect(watching.member('node-2').status).toBe('Online');
  });

  test('reports a restore as done only if its operation says so', async () => {
    const { breakOperations, resultsOf } = await beginIncus({ evacuationMs: 10 * SECOND });
    await resultsOf('evacuate');
    expect(await resultsOf('restore')).toEqual(['done']);
    await resultsOf('evacuate');
    breakOperations();
    expect(await resultsOf('restore')).toEqual(['unknown']);
  });

  test('finds the failure of a short task that changes nothing else', async () => {
    const { sim, pass, watching } = await beginIncus({});
    const description = 'Snapshotting instance';
    await sim.control.startOperation({ member: 'node-2', description, seconds: 0.1, error: 'No space left' });
    await pass(10 * SECOND);
    expect(watching.latest().operations).toMatchObject([{ description, err: 'No space left' }]);
  });

  test('asks no more often than elsewhere for a client that gets those events', async () => {
    const { pass, watching, resultsOf } = await beginIncus({ who: 'admin' });
    await resultsOf('evacuate');
    await pass(MINUTE);
    expect(watching.latest().rings.operations.everyMs).toBeGreaterThanOrEqual(SCHEDULES.operations.everyMs);
    expect(watching.asked.filter(({ path }) => path.startsWith('/1.0/operations/'))).toEqual([]);
  });
});
