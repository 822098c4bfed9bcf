import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { ClusterResponse } from '#core/wire/api.ts';
import { MaintenanceReport } from '#core/wire/maintenance-run.ts';
import { startService } from '#testing/service.ts';

const TIMEOUT_MS = 600_000;

test(
  'a run that starts during a scripted fault finishes without a pause',
  { timeout: TIMEOUT_MS },
  async () => {
    // At the usual test interval, a busy machine makes the member list stale, which opens an incident.
    const { app, close } = await startService({
      dataDir: tmpdir(),
      clusters: [],
      rollCallIntervalMs: 2000,
      probeIntervalMs: 2000,
    });
    onTestFinished(close);
    const get = async (path: string): Promise<unknown> =>
      (await app.inject(`/api/clusters/demo${path}`)).json();
    const readMembers = async () => ClusterResponse.parse(await get('')).snapshot.members;
    const isTroubled = async (): Promise<boolean> =>
      (await readMembers()).some(({ status }) => status !== 'Online');
    await expect.poll(isTroubled, { interval: 250, timeout: TIMEOUT_MS }).toBe(true);

    const id = randomUUID();
    const members = (await readMembers()).map(({ server_name }) => server_name);
    const started = await app.inject({
      method: 'POST',
      url: '/api/clusters/demo/maintenance',
      headers: { 'x-rollcall': '1' },
      body: { id, members },
    });
    expect(started.statusCode, started.body).toBe(202);

    const readRun = async () => MaintenanceReport.parse(await get(`/maintenance/${id}`));
    await expect
      .poll(async () => (await readRun()).state, { interval: 500, timeout: TIMEOUT_MS })
      .not.toBe('running');
    const run = await readRun();
    expect(run.pause).toBeNull();
    expect(run.members).toMatchObject(
      members.map(() => ({ step: 'done', evidence: expect.stringMatching(/^(?:uptime|kernel)$/) })),
    );
    expect(new Set(run.downtime.map(({ status }) => status))).toEqual(new Set(['Running']));
  },
);
