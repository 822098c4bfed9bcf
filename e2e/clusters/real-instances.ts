import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import * as z from 'zod/mini';
import type { TestCluster } from './cluster.ts';
import { IDLE_IMAGE, importIdleImage } from './idle-image.ts';
import type { Member } from './member.ts';
import type { Roster } from './roster.ts';

const Projects = z.array(z.object({ name: z.string() }));
const Instances = z.array(z.object({ name: z.string(), location: z.string() }));
/** A stopped instance has the PID 0 or -1, which `kill` would apply to many processes. */
const RunningState = z.object({ pid: z.int().check(z.gt(1)) });
/** Projects share images and profiles with `default`, which has the image. */
const SHARED = ['--config', 'features.images=false', '--config', 'features.profiles=false'];

/** A marker that tests search for to detect leaks. */
const PASSWORD = 'user.password=rollcall-test-password';

/** Creates and deletes instances with the command-line client. The image files are written to `dir`. */
export function realInstances(
  roster: Roster,
  dir: string,
): Pick<TestCluster, 'createInstance' | 'deleteInstance' | 'killInit' | 'breakStart' | 'removeInit'> {
  let image: Promise<void> | undefined;
  return {
    async createInstance({ name, member, project = 'default', stopsAfterS = 0, devices = {} }) {
      const agent = roster.agent();
      image ??= importIdleImage(agent, dir);
      await image;
      await ensureProject(agent, project);
      await agent.client([
        ...['init', IDLE_IMAGE, name, '--target', member, '--project', project],
        ...['--config', PASSWORD, '--config', `environment.STOPS_AFTER_S=${stopsAfterS}`],
      ]);
      for (const [device, { type = '', ...options }] of Object.entries(devices)) {
        const settings = Object.entries(options).map(([key, value]) => `${key}=${value}`);
        await agent.client([
          'config',
          'device',
          'add',
          name,
          device,
          type,
          ...settings,
          '--project',
          project,
        ]);
      }
    },
    async killInit({ name, project = 'default' }) {
      // Ask the instance's own member. The others cannot forward the request from a restart of that member
      // until a heartbeat restores their event connection to it. The list does not need that connection.
      const list = await roster.agent().client(['query', `/1.0/instances?recursion=1&project=${project}`]);
      const instance = Instances.parse(JSON.parse(list)).find((each) => each.name === name);
      if (instance === undefined) throw new Error(`the project ${project} has no instance ${name}`);
      const host = roster.named(instance.location);
      const state = await host.client(['query', `/1.0/instances/${name}/state?project=${project}`]);
      process.kill(RunningState.parse(JSON.parse(state)).pid, 'SIGKILL');
    },
    async breakStart({ name, project = 'default' }) {
      const source = await mkdtemp(join(dir, 'disk-'));
      const device = (action: string, ...options: string[]): Promise<string> =>
        roster.agent().client(['config', 'device', action, name, 'data', ...options, '--project', project]);
      await device('add', 'disk', `source=${source}`, 'path=/mnt');
      await rm(source, { recursive: true });
      return async () => {
        await device('remove');
      };
    },
    async removeInit({ name, project = 'default' }) {
      const setRawConfig = async (value: string): Promise<void> => {
        await roster.agent().client(['config', 'set', name, `raw.lxc=${value}`, '--project', project]);
      };
      await setRawConfig('lxc.init.cmd=/missing');
      return () => setRawConfig('');
    },
    async deleteInstance({ name, project = 'default' }) {
      await roster.agent().client(['delete', name, '--force', '--project', project]);
    },
  };
}

async function ensureProject(agent: Member, name: string): Promise<void> {
  const projects = Projects.parse(JSON.parse(await agent.client(['query', '/1.0/projects?recursion=1'])));
  if (projects.some((each) => each.name === name)) return;
  await agent.client(['project', 'create', name, ...SHARED]);
}
