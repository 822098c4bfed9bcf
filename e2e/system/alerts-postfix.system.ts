// Sends an outage through a real Postfix that rejects the host's name and defers one of two recipients.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { AlertsResponse } from '#core/wire/alerts.ts';
import { startSim } from '#sim/sim.ts';
import { writeConfig } from '../fixtures/clusters.ts';
import { startPostfix } from '../fixtures/postfix.ts';
import { whyMissing } from '../packages/needs.ts';
import { getJson } from './http.ts';
import { startRestartableProxy } from './restartable-proxy.ts';

const [ON_CALL, FULL] = ['oncall@example.org', 'archive@example.org'];
const WAIT = { timeout: 60_000 };
const OUTAGE = [expect.stringMatching(/node-3 is/), expect.stringMatching(/resolved/)];

it.skipIf(whyMissing('postfix') !== undefined || process.getuid?.() !== 0)(
  'delivers an outage once to each recipient, although one is deferred throughout',
  async () => {
    const cwd = await mkdtemp(join(tmpdir(), 'rollcall-mail-'));
    onTestFinished(() => rm(cwd, { recursive: true, force: true }));
    const postfix = await startPostfix();
    onTestFinished(postfix.close);
    await postfix.defer([FULL]);
    const sim = await startSim({ members: 3, speed: 20, instances: 0 });
    onTestFinished(() => sim.close());
    const alerts = { after: '1s', channels: [{ type: 'email', url: postfix.url, to: [ON_CALL, FULL] }] };
    const clusters = new Map([['prod', sim]]);
    await writeConfig(cwd, cwd, { clusters, beatMs: 500, certificate: 'restricted', more: { alerts } });
    const env = { NODE_OPTIONS: `--import=${import.meta.resolve('../fixtures/short-host-name.ts')}` };
    const proxy = await startRestartableProxy({ key: 'prod', cwd, env });
    onTestFinished(async () => {
      await proxy.kill();
    });
    const subjects = (address: string) => postfix.mailbox(address).map(({ subject }) => subject);
    const channel = async () =>
      AlertsResponse.parse((await getJson(`${proxy.url}/api/alerts`)).body).channels[0];
    await expect.poll(async () => (await proxy.cluster()).verdict.level, WAIT).toBe('ok');

    await sim.control.kill('node-3');
    await expect.poll(() => subjects(ON_CALL), WAIT).toHaveLength(1);
    await proxy.stop();
    await proxy.start();
    await sim.control.start('node-3');
    await expect.poll(() => subjects(ON_CALL), WAIT).toEqual(OUTAGE);
    expect(subjects(FULL)).toEqual([]);
    expect(await channel()).toMatchObject({
      waiting: 2,
      problem: expect.stringMatching(/^archive@example.org: .* deferred .*452/),
    });

    await postfix.defer([]);
    await proxy.stop();
    await proxy.start();
    await expect.poll(channel, WAIT).toMatchObject({ waiting: 0, problem: null });
    await expect.poll(() => subjects(FULL), WAIT).toEqual(OUTAGE);
    expect(subjects(ON_CALL)).toEqual(OUTAGE);
  },
);
