/** Controls rolling maintenance through the routes of the service in `actions-harness.ts`. */

import { randomUUID } from 'node:crypto';
import type { LightMyRequestResponse } from 'fastify';
import { expect } from 'vitest';
import type { MonitoringConfig } from '../core/config/config.ts';
import { type MaintenanceCommand, MaintenanceReport, MaintenanceRun } from '../core/wire/maintenance-run.ts';
import type { MaintenanceStep } from '../core/wire/maintenance-summary.ts';
import type { SimOptions } from '../sim/sim.ts';
import { HEADERS, serve, service, sim, startCluster } from './actions-harness.ts';
import { clusterOf } from './service.ts';
import { waitFor } from './wait-for.ts';

export const MAINTENANCE = '/api/clusters/prod/maintenance';

/** Starts three members. Each has one running instance, such as `on-node-2`, which an evacuation moves. */
export async function startWithInstances(
  options: SimOptions = {},
  monitoring?: MonitoringConfig,
): Promise<void> {
  await startCluster({ members: 3, speed: 20, instances: 0, ...options });
  const config = { 'cluster.evacuate': 'migrate' };
  for (const member of ['node-1', 'node-2', 'node-3'])
    await sim.control.createInstance({ name: `on-${member}`, member, status: 'Running', config });
  if (monitoring === undefined) return serve();
  const { clientCertPem, clientKeyPem, clientCertNotAfterMs } = clusterOf(sim, 'prod', sim.admin);
  const actions = { clientCertPem, clientKeyPem, clientCertNotAfterMs, withoutLogIn: true };
  await serve(null, null, sim.restricted, {
    clusters: [{ ...clusterOf(sim, 'prod', sim.restricted), actions, monitoring }],
  });
}

export const postTo = (path: string, payload: object): Promise<LightMyRequestResponse> =>
  service.app.inject({ method: 'POST', url: MAINTENANCE + path, headers: HEADERS, payload });

/** Returns the ID of the new run. */
export async function startRun(
  members: string[],
  waitsFor: MaintenanceRun['waitFor'] = 'continue',
): Promise<string> {
  const response = await postTo('', { id: randomUUID(), members, waitFor: waitsFor });
  expect(response.statusCode, response.payload).toBe(202);
  return MaintenanceRun.parse(response.json()).id;
}

export async function send(id: string, command: MaintenanceCommand): Promise<MaintenanceRun> {
  const response = await postTo(`/${id}/commands`, command);
  expect(response.statusCode, response.payload).toBe(200);
  return MaintenanceRun.parse(response.json());
}

export const reportOf = async (id: string): Promise<MaintenanceReport> =>
  MaintenanceReport.parse((await service.app.inject(`${MAINTENANCE}/${id}`)).json());

/** Waits until the run no longer advances by itself: it is paused, has ended, or has a member that is ready. */
export const settled = (id: string): Promise<MaintenanceReport> =>
  waitFor(async () => {
    const run = await reportOf(id);
    if (run.state === 'running') expect(stepOf(run), JSON.stringify(run.log.at(-1))).toBe('ready');
    return run;
  });

export const stepOf = ({ current, members }: MaintenanceRun): MaintenanceStep | undefined =>
  members.find(({ name }) => name === current)?.step;

/** Waits until `member` is ready for maintenance, and fails at once if the run stops elsewhere. */
export async function readyAt(id: string, member: string): Promise<void> {
  const run = await settled(id);
  expect([run.pause?.message, run.current, stepOf(run)]).toEqual([undefined, member, 'ready']);
}

export const placements = async (): Promise<string[]> =>
  (await sim.control.instances()).map(({ name, status, member }) => `${name} ${status} ${member}`).toSorted();

export const AT_HOME = ['on-node-1 Running node-1', 'on-node-2 Running node-2', 'on-node-3 Running node-3'];

export const stateRequest = (member: string): string => `POST /1.0/cluster/members/${member}/state`;
