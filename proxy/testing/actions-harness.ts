/** Runs all of Rollcall against a simulated cluster. Call `useHarness()` once at the top of a test file. */

import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LightMyRequestResponse } from 'fastify';
import { afterEach, beforeEach, expect } from 'vitest';
import type { Service } from '../app/serve.ts';
import type { ClusterConfig, Config } from '../core/config/config.ts';
import { openSqlite } from '../core/history/sqlite.ts';
import type { HistoryStore } from '../core/history/store.ts';
import {
  type Action,
  ActionPreview,
  type ActionRun,
  ActionStarted,
  ActionsResponse,
} from '../core/wire/action.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import type { ClusterSnapshot } from '../core/wire/snapshot.ts';
import { type PemPair, type Sim, type SimOptions, startSim } from '../sim/sim.ts';
import { clusterOf, startService } from './service.ts';
import { waitFor } from './wait-for.ts';

export const BASE = '/api/clusters/prod/actions';
export const HEADERS = { 'x-rollcall': '1', 'content-type': 'application/json' };
export const EVACUATE = { kind: 'evacuate', member: 'node-2', mode: 'auto' } as const satisfies Action;
export const RESTORE = { kind: 'restore', member: 'node-2', moveBack: true } as const satisfies Action;

/** At the usual test interval, a pause of 600 ms makes the member list stale, which fails guards and gates. */
export const TOLERANT_POLLING: Partial<Config> = { rollCallIntervalMs: 1000 };

let dataDir: string;
let fileSettings: Partial<Config>;
let storeWrapper: ((store: HistoryStore) => HistoryStore) | null = null;
export let sim: Sim;
export let service: Service;

export function useHarness(settings: Partial<Config> = {}): void {
  beforeEach(async () => {
    fileSettings = settings;
    storeWrapper = null;
    dataDir = await mkdtemp(join(tmpdir(), 'rollcall-actions-'));
  });
  afterEach(async () => {
    await service.close();
    await sim.close();
    await rm(dataDir, { recursive: true });
  });
}

export async function openStore(): Promise<HistoryStore> {
  const store = await openSqlite(join(dataDir, 'rollcall.db'));
  if (!store.ok) throw new Error(store.error.message);
  return storeWrapper?.(store.value) ?? store.value;
}

/** Wraps every store that this test opens from now on, for example to make writes fail. */
export function wrapStore(wrapper: (store: HistoryStore) => HistoryStore): void {
  storeWrapper = wrapper;
}

export async function startCluster(options: SimOptions): Promise<void> {
  sim = await startSim(options);
}

/** Starts Rollcall. `actions` overrides the cluster's `actions` configuration, and null turns actions off. */
export async function serve(
  actions: object | null = { withoutLogIn: true },
  access: Config['access'] = null,
  reader: PemPair = sim.restricted,
  settings: Partial<Config> = {},
): Promise<void> {
  const { certPem: clientCertPem, keyPem: clientKeyPem } = sim.admin;
  const cluster = clusterOf(sim, 'prod', reader);
  const pair = { clientCertPem, clientKeyPem, clientCertNotAfterMs: cluster.clientCertNotAfterMs };
  const configured: ClusterConfig =
    actions === null ? cluster : { ...cluster, actions: { ...pair, withoutLogIn: false, ...actions } };
  service = await startService(
    { dataDir, clusters: [configured], access, ...fileSettings, ...settings },
    { openStore },
  );
  await waitFor(async () => expect(await statusOf('node-2')).toBeTypeOf('string'));
}

export async function start(options: SimOptions = {}, actions?: object | null): Promise<void> {
  await startCluster({ members: 3, speed: 5, instances: 18, ...options });
  await serve(actions);
}

export async function snapshot(): Promise<ClusterSnapshot> {
  const response = await service.app.inject({ url: '/api/clusters/prod', headers: { 'x-user': 'ana' } });
  return ClusterResponse.parse(response.json()).snapshot;
}

export const statusOf = async (name: string): Promise<string | undefined> =>
  (await snapshot()).members.find(({ server_name }) => server_name === name)?.status;

export const post = (
  path: string,
  payload: object,
  headers: object = HEADERS,
): Promise<LightMyRequestResponse> =>
  service.app.inject({
    method: 'POST',
    url: BASE + path,
    headers: { ...headers },
    payload: JSON.stringify(payload),
  });

export const begin = (action: Action, id: string = randomUUID()): Promise<LightMyRequestResponse> =>
  post('', { id, action });

export const previewOf = async (action: Action): Promise<ActionPreview> =>
  ActionPreview.parse((await post('/preview', { action })).json());

export const listActions = async (): Promise<ActionsResponse> =>
  ActionsResponse.parse((await service.app.inject(BASE)).json());

export const ended = (id: string): Promise<ActionRun> =>
  waitFor(async () => {
    const run = (await listActions()).runs.find((each) => each.id === id);
    if (run === undefined || run.endedAtMs === null) throw new Error(`${id} has not ended`);
    return run;
  });

export async function carryOut(action: Action): Promise<ActionRun> {
  const response = await begin(action);
  expect(response.statusCode, response.payload).toBe(202);
  return ended(ActionStarted.parse(response.json()).id);
}

/** The write requests that the cluster has received. */
export const writes = async (): Promise<string[]> =>
  (await sim.control.requests())
    .filter(({ method }) => method !== 'GET')
    .map(({ method, path }) => `${method} ${path}`);
