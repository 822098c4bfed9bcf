import { expect, it } from 'vitest';
import { startCluster } from '#testing/watch.ts';

async function begin(cluster: Parameters<typeof startCluster>[0] = {}, latencyMs = 0) {
  const { sim, watch, pass, until } = await startCluster({ version: 'lxd-6', instances: 0, ...cluster });
  const { control } = sim;
  await control.setProjectConfig('staging', {});
  const watching = watch({ slowMs: () => latencyMs });
  await watching.settled();
  await pass(15_000);
  return {
    control,
    watching,
    pass,
    until,
    sockets: async () =>
      (await control.requests()).filter(({ path }) => path.startsWith('/1.0/events')).length,
    async hears(project: string): Promise<boolean> {
      await control.createInstance({ name: 'pay', project, member: 'node-2' });
      await pass(2000);
      return watching.events.some((each) => each.action === 'instance-created' && each.project === project);
    },
  };
}

it('receives the events of a new project after about 10 s, without a break in the others', async () => {
  const { control, watching, pass, sockets, hears } = await begin();
  const [from, before] = [watching.snapshots.length, await sockets()];
  await control.setProjectConfig('shop', {});
  await pass(12_000);
  expect(await hears('shop')).toBe(true);
  await pass(30_000);
  expect(await sockets()).toBe(before + 1);
  expect(watching.snapshots.slice(from).filter(({ rings }) => rings.events.status !== 'ok')).toEqual([]);
});

it('receives the events of a project that was deleted before the socket opened, and created again', async () => {
  const { control, pass, hears } = await begin();
  await control.deleteProject('staging');
  await control.kill('node-1');
  await pass(3000);
  await control.setProjectConfig('staging', {});
  await pass(12_000);
  expect(await hears('staging')).toBe(true);
});

it('receives the events of a new project as soon on a distant server', async () => {
  const { control, pass, hears } = await begin({}, 300);
  await control.setProjectConfig('shop', {});
  await pass(12_000);
  expect(await hears('shop')).toBe(true);
});

it('receives the events of a new project at once if the instance list shows it first', async () => {
  const { control, watching, pass, until, hears } = await begin();
  const polls = () => watching.asked.filter(({ path }) => path === '/1.0/projects').length;
  const before = polls();
  await until(() => expect(polls()).toBeGreaterThan(before), 11_000);
  await pass(500);
  await control.createInstance({ name: 'first', project: 'shop', member: 'node-2' });
  await control.sendLifecycle({ member: 'node-1', action: 'profile-renamed', source: '/1.0/profiles/web' });
  await pass(3000);
  expect(await hears('shop')).toBe(true);
});

it('keeps its socket when a project is deleted, or one that is denied is created', async () => {
  const { control, pass, sockets } = await begin({ who: 'restrictedWithProjects' });
  const before = await sockets();
  await control.deleteProject('staging');
  await control.setProjectConfig('shop', {});
  await pass(30_000);
  expect(await sockets()).toBe(before);
});

it.each([{ who: 'admin' }, { who: 'restrictedWithProjects', version: 'lxd-5.0' }] as const)(
  'does not list the projects for %j, whose events are not filtered',
  async (cluster) => {
    const { watching, pass } = await begin(cluster);
    const from = watching.asked.length;
    await pass(15_000);
    expect(watching.asked.slice(from).filter(({ path }) => path === '/1.0/projects')).toEqual([]);
  },
);
