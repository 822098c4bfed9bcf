import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SimControl } from '#sim/control.ts';
import { startSim, type SimOptions } from '#sim/sim.ts';
import { versions } from '#sim/versions.ts';
import { makeAdministrator } from './administrator.ts';
import { cancellable } from './cancellable.ts';
import type { TestCluster } from './cluster.ts';
import { writeFiles } from './credentials.ts';
import { pollFor } from './poll-for.ts';
import { tokenHandles } from './tokens.ts';

/** The simulated versions that can be compared with real daemons. */
export type ContractVersion = 'lxd-5.0' | 'lxd-5.21' | 'lxd-6' | 'lxd-6.10' | 'incus-6' | 'incus-7.8';

export type SimulatedOptions = Pick<SimOptions, 'members' | 'speed' | 'seed'> & { version: ContractVersion };

const LONG_S = 86_400;

type Place = { name: string; readonly url: string };

/**
 * Starts a simulated cluster with the same interface as a real one. Defaults to 3 members with no instances.
 */
export async function startSimulated({
  version,
  members = 3,
  ...options
}: SimulatedOptions): Promise<TestCluster> {
  const sim = await startSim({ version, members, instances: 0, ...options });
  const { control, serverCertPem, serverFingerprint, admin, restricted, restrictedWithProjects } = sim;
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-simulated-'));
  const files = await writeFiles(dir, restricted, serverCertPem);
  let present: Place[] = (await control.members()).map(({ name, url }) => ({ name, url }));
  let removed: Place[] = [];
  const placeOf = (name: string) => {
    const found = [...present, ...removed].find((each) => each.name === name);
    if (!found) throw new Error(`the simulation has no member ${name}`);
    return found;
  };

  const administrator = makeAdministrator({
    admin,
    serverCertPem,
    endpoint: () => runningMemberAddress(control),
  });

  return {
    label: `simulated ${version}`,
    product: versions[version].product,
    serverCertPem,
    serverFingerprint,
    admin,
    restricted,
    restrictedWithProjects,
    files,
    get endpoints() {
      return present.map((each) => each.url);
    },
    get memberNames() {
      return present.map((each) => each.name);
    },
    endpointOf: (name) => placeOf(name).url,
    leader: () => pollFor(async () => (await control.leader()) ?? undefined, 'has elected no leader'),
    stop: control.stop,
    kill: control.kill,
    shutdown: control.shutdown,
    freeze: control.freeze,
    thaw: control.thaw,
    start: control.start,
    evacuate: control.evacuate,
    restore: control.restore,
    async remove(name) {
      await control.remove(name);
      removed = [...removed, placeOf(name)];
      present = present.filter((each) => each.name !== name);
    },
    async add(name) {
      await control.add(name);
      const joined = (await control.members()).find((each) => each.name === name);
      if (!joined) throw new Error(`the simulation has not added ${name}`);
      present = [...present, { name, url: joined.url }];
    },
    async rename(name, newName) {
      await control.rename(name, newName);
      placeOf(name).name = newName;
    },
    setDescription: control.setDescription,
    setFailureDomain: control.setFailureDomain,
    setGroups: control.setGroups,
    createInstance: control.createInstance,
    deleteInstance: control.deleteInstance,
    async breakStart({ name, project = 'default' }) {
      await control.setStartError({
        name,
        project,
        error: 'Failed start validation for device "data": Missing source path',
      });
      return () => control.setStartError({ name, project, error: '' });
    },
    async removeInit({ name, project = 'default' }) {
      await control.setStartError({
        name,
        project,
        error: 'Failed running: lxd forkstart: exit status 1',
        log: 'No such file or directory - Failed to exec "/missing"',
      });
      return () => control.setStartError({ name, project, error: '' });
    },
    killInit: control.exitInstance,
    ...tokenHandles(administrator),
    updateCertificate: control.updateCertificate,
    async startLongOperation() {
      const id = await control.startOperation({
        member: present[0]?.name ?? '',
        description: 'Downloading image',
        stage: 'download',
        seconds: LONG_S,
        mayCancel: true,
      });
      return cancellable(administrator, id);
    },
    async close() {
      await sim.close();
      await rm(dir, { recursive: true, force: true });
    },
  };
}

async function runningMemberAddress(control: SimControl): Promise<string> {
  const able = (await control.members()).find((each) => each.power === 'up' && !each.frozen);
  if (!able) throw new Error('no member of the simulation is running');
  return able.url;
}
