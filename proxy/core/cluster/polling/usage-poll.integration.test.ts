import { describe, expect, test } from 'vitest';
import { identityFor } from '#core/lxd/testing/connect.ts';
import { type Watching, startCluster } from '#testing/watch.ts';

const countRequests = ({ asked }: Watching): number =>
  asked.filter(({ path }) => path === '/1.0/metrics').length;

test('reads each member once a minute, and drops the readings of an unreachable member', async () => {
  const { watch, until, pass, clock, sim } = await startCluster();
  const watching = watch();
  const list = (member?: string) => watching.register.usage.list(clock.nowMs(), member);
  await pass(75_000);
  expect(countRequests(watching)).toBe(6);
  const running = watching.register.instances.list()?.filter(({ status }) => status === 'Running') ?? [];
  expect(running.length).toBeGreaterThan(0);
  for (const { name, project, location } of running) {
    expect(list(location).value).toContainEqual(
      expect.objectContaining({
        name,
        project,
        cpuCores: expect.any(Number),
        memoryBytes: expect.any(Number),
      }),
    );
  }
  await sim.control.kill('node-3');
  await until(
    () => expect(list('node-3')).toMatchObject({ part: { status: 'failed' }, value: null }),
    10_000,
  );
});

test("treats a restricted certificate's empty response as denied, after one request", async () => {
  const { watch, pass, clock } = await startCluster({ who: 'restricted' });
  const watching = watch();
  await pass(30_000);
  for (const member of [undefined, 'node-1', 'node-2', 'node-3']) {
    const usage = watching.register.usage.list(clock.nowMs(), member);
    expect(usage).toMatchObject({ part: { status: 'refused' }, value: null });
  }
  expect(countRequests(watching)).toBe(1);
});

describe("the sum of the instances' memory beside a ZFS pool", () => {
  type Access = {
    who: 'viewer' | 'restricted' | 'restrictedWithProjects';
    metrics?: 'metrics' | 'restrictedWithProjects';
    version?: 'lxd-5.21' | 'incus-7';
  };

  /** Returns the sum for each member. */
  async function sumsWith(
    { who, metrics, version = 'incus-7' }: Access,
    fails?: (path: string) => boolean,
  ): Promise<(number | undefined)[]> {
    const { watch, pass, sim } = await startCluster({ who, version });
    const { serverFingerprint } = sim;
    const watching = watch({
      ...(metrics && { metrics: identityFor({ viewer: sim[metrics], serverFingerprint }) }),
      ...(fails && { fails }),
      alter: (_path, body) => body.replaceAll('"driver":"dir"', '"driver":"zfs"'),
    });
    await pass(10_000);
    return watching.latest().members.map(({ vitals }) => vitals.memory?.instanceBytes);
  }
  const NONE = [undefined, undefined, undefined];

  test('is the same with a metrics certificate as with the whole instance list', async () => {
    const expected = await sumsWith({ who: 'viewer' });
    expect(Math.min(...expected.map((bytes) => bytes ?? 0))).toBeGreaterThan(0);
    expect(await sumsWith({ who: 'restricted', metrics: 'metrics' })).toEqual(expected);
  });

  test('is that of the listed instances if the client certificate is restricted to projects', async () => {
    const sums = await sumsWith({ who: 'restrictedWithProjects' });
    expect(sums).toEqual(NONE.map(() => expect.any(Number)));
    expect(await sumsWith({ who: 'restrictedWithProjects', metrics: 'metrics' })).toEqual(sums);
  });

  test.each(['lxd-5.21', 'incus-7'] as const)(
    'is unknown on %s without a list if the metrics have only some projects',
    async (version) => {
      expect(await sumsWith({ who: 'restricted', metrics: 'restrictedWithProjects', version })).toEqual(NONE);
    },
  );

  test("is unknown if the metrics certificate's access cannot be read", async () => {
    const access: Access = { who: 'restricted', metrics: 'metrics' };
    expect(await sumsWith(access, (path) => path.startsWith('/1.0/certificates'))).toEqual(NONE);
  });
});
