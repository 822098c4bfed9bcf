/** Starts simulated clusters and Rollcall on the virtual clock, with an operator who has logged in. */

import { scryptSync } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Sim, type SimOptions, startSim } from '#sim/sim.ts';
import { trueClock } from '../simulation/clock.ts';
import { startReceiver } from '../simulation/receiver.ts';
import { type Connection, Rollcall } from '../simulation/rollcall.ts';
import { routePackets } from '../simulation/virtual/network.ts';

/** It is far from UTC, so that a time on the wrong clock stands out. */
const TIME_ZONE = 'Asia/Tokyo';
const OPERATOR = { name: 'ana', password: 'a-test-password' };
const FIRST_PORT = 8443;
const PORTS_PER_CLUSTER = 100;
const TIMEOUT_S = 600;

export type StagedCluster = {
  sim: SimOptions & { name: string };
  /** Runs before Rollcall starts. */
  prepare(control: Sim['control']): Promise<void>;
  hasActions: boolean;
  /** Further options in `rollcall.yaml`. */
  options?: object;
};

export type Stage = {
  rollcall: Rollcall;
  /** The operator's session. */
  cookie: string;
  control(cluster: string): Sim['control'];
  /** Sends a request as the operator, and returns the parsed response. Throws if it fails. */
  request(method: 'GET' | 'POST', url: string, body?: object): Promise<unknown>;
};

export const wait = (seconds: number): Promise<void> => sleep(seconds * 1000);

export async function until(goal: string, isReached: () => Promise<boolean>): Promise<void> {
  for (let waitedS = 0; !(await isReached()); waitedS++) {
    if (waitedS > TIMEOUT_S) throw new Error(`timed out while waiting until ${goal}`);
    await wait(1);
  }
}

/** Has the lowest cost that Rollcall accepts. With the default, the login would take longer than the scene. */
function cheapHash(password: string): string {
  const salt = Buffer.from('a-test-salt.');
  const hash = scryptSync(password, salt, 24, { N: 2 ** 14, r: 1, p: 1 });
  return `$scrypt$ln=14,r=1,p=1$${salt.toString('base64')}$${hash.toString('base64')}`;
}

/** A host without power does not even refuse connections. */
function routeTo(sims: readonly Sim[]): (port: number) => number | null {
  return (port) => {
    const url = `https://127.0.0.1:${port}`;
    const members = sims.flatMap(({ control }) => control.state().world.members());
    return members.some((member) => member.url === url && member.isHostOff) ? null : port;
  };
}

export async function startStage(staged: readonly StagedCluster[]): Promise<Stage> {
  const sims = new Map<string, Sim>();
  const clusters: Record<string, Connection> = {};
  for (const [index, { sim: simOptions, prepare, hasActions, options }] of staged.entries()) {
    const basePort = FIRST_PORT + index * PORTS_PER_CLUSTER;
    const sim = await startSim({ instances: 0, ...simOptions, basePort, clock: trueClock });
    await prepare(sim.control);
    sims.set(simOptions.name, sim);
    clusters[simOptions.name] = {
      endpoints: sim.endpoints,
      serverCertPem: sim.serverCertPem,
      client: sim.viewer,
      actions: hasActions ? await sim.addAdmin('rollcall-actions') : null,
      options: { runsOn: 'none', ...options },
    };
  }
  routePackets(routeTo([...sims.values()]));

  const { url } = await startReceiver([], () => true);
  const account = { name: OPERATOR.name, role: 'operator', password: cheapHash(OPERATOR.password) };
  const rollcall = new Rollcall(
    {
      clusters,
      timeZone: TIME_ZONE,
      access: { accounts: [account] },
      alerts: { channels: [{ type: 'slack', name: 'ops', url: `${url}ops` }] },
    },
    1,
  );
  await rollcall.start();

  const headers = { 'x-rollcall': '1' };
  const login = await rollcall.inject({ method: 'POST', url: '/api/session', headers, payload: OPERATOR });
  const cookie = login.cookies.map(({ name, value }) => `${name}=${value}`).join('; ');
  return {
    rollcall,
    cookie,
    control(cluster) {
      const sim = sims.get(cluster);
      if (sim === undefined) throw new Error(`the scene has no cluster "${cluster}"`);
      return sim.control;
    },
    async request(method, path, payload) {
      const response = await rollcall.inject({
        method,
        url: path,
        headers: { ...headers, cookie },
        ...(payload && { payload }),
      });
      if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${response.body}`);
      return response.json();
    },
  };
}
