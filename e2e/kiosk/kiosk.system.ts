// Runs the manual's kiosk recipe with Chromium, certutil and curl, but without systemd and cage.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect as expectPage } from '@playwright/test';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { type CertifiedKey, P256, selfSigned } from '#core/util/self-signed.ts';
import { listen } from '../browsers/driver.ts';
import { type AfterSetup, startAfterSetup } from '../fixtures/after-setup.ts';
import { HEALTHY } from '../fixtures/healthy.ts';
import { type Kiosk, startKiosk } from '../fixtures/kiosk.ts';
import { whyMissing } from '../packages/needs.ts';
import { type KioskMachine, installKiosk } from './machine.ts';

const WAIT = { timeout: 60_000 };
const YEAR_MS = 365 * 86_400_000;
const RESTARTS = { failed: true, stderr: expect.stringContaining('Rollcall is up') };
const LOGS_CERTIFICATE_ERROR = { failed: false, stderr: expect.stringContaining('curl: (60)') };

let root = '';
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'rollcall-screen-'));
  return () => rm(root, { recursive: true, force: true });
});

async function installAfterSetup(): Promise<{ rollcall: AfterSetup; machine: KioskMachine }> {
  const rollcall = await startAfterSetup();
  onTestFinished(() => rollcall.close());
  const response = await rollcall.request('/api/displays', { name: 'Lobby', clusters: 'all' });
  const { token } = z.object({ token: z.string() }).parse(await response.json());
  const machine = await installKiosk({ root, configDir: rollcall.dir, origin: rollcall.url, token });
  return { rollcall, machine };
}

async function boot({ url, prepare }: KioskMachine): Promise<Kiosk> {
  const kiosk = await startKiosk('chromium', url, prepare);
  onTestFinished(() => kiosk.close());
  return kiosk;
}

async function expectLiveWall(kiosk: Kiosk): Promise<void> {
  const page = await kiosk.attach();
  await expectPage(page.getByRole('heading', { name: HEALTHY })).toBeVisible(WAIT);
  await expectPage(page.getByText(/^live · /).first()).toBeVisible(WAIT);
}

async function expectRejected(machine: KioskMachine): Promise<void> {
  const kiosk = await boot(machine);
  await expect.poll(() => kiosk.titles(), WAIT).toEqual(['Privacy error']);
  await kiosk.close();
  expect(await machine.watch()).toEqual(LOGS_CERTIFICATE_ERROR);
}

/** Has the same subject as setup's certificate. */
const certificateFor = (host: string, fromMs = Date.now()): Promise<CertifiedKey> =>
  selfSigned({ commonName: 'Rollcall', usage: 'server', algorithm: P256, fromMs, years: 1, hosts: [host] });

function defer(cleanUp: () => Promise<unknown>): void {
  onTestFinished(async () => {
    await cleanUp();
  });
}

async function serve(cert: string, key: string): Promise<string> {
  const server = createServer({ cert, key }, (_request, response) => response.end());
  return `https://127.0.0.1:${await listen(server, defer)}`;
}

describe.skipIf(whyMissing('chromium', 'certutil', 'curl'))('the kiosk recipe', { timeout: 300_000 }, () => {
  it('shows the wall after setup, and after a restart of the browser and of Rollcall', async () => {
    const { rollcall, machine } = await installAfterSetup();
    const first = await boot(machine);
    await expectLiveWall(first);
    await first.close();
    expect(await machine.watch()).toEqual(RESTARTS);

    const second = await boot(machine);
    await expectLiveWall(second);
    await rollcall.restart();
    // Only a new connection can deliver this change.
    await rollcall.control.evacuate('node-3');
    await expectPage((await second.attach()).getByRole('main')).toContainText('Evacuated', WAIT);
  });

  it('rejects a replaced certificate until it is copied again', async () => {
    const { rollcall, machine } = await installAfterSetup();
    const { certPem, keyPem } = await certificateFor('127.0.0.1', Date.now() - 0.99 * YEAR_MS);
    await writeFile(join(rollcall.dir, 'rollcall-https.crt'), certPem);
    await writeFile(join(rollcall.dir, 'rollcall-https.key'), keyPem);
    expect(await rollcall.run('setup', '--yes')).toContain('Created a self-signed certificate');
    await rollcall.restart();
    await expectRejected(machine);

    await machine.copyCertificate();
    await expectLiveWall(await boot(machine));
    expect(await machine.watch()).toEqual(RESTARTS);
  });

  it('rejects another certificate that has the trusted one in its chain', async () => {
    const [trusted, other] = [await certificateFor('127.0.0.1'), await certificateFor('127.0.0.1')];
    await writeFile(join(root, 'rollcall-https.crt'), trusted.certPem);
    const origin = await serve(other.certPem + trusted.certPem, other.keyPem);
    await expectRejected(await installKiosk({ root, configDir: root, origin }));
  });

  it.each([
    ['is for another host', 'other.example.org', 0],
    ['has expired', '127.0.0.1', 2 * YEAR_MS],
  ])('rejects the trusted certificate if it %s', async (_title, host, ageMs) => {
    const { certPem, keyPem } = await certificateFor(host, Date.now() - ageMs);
    await writeFile(join(root, 'rollcall-https.crt'), certPem);
    await expectRejected(await installKiosk({ root, configDir: root, origin: await serve(certPem, keyPem) }));
  });

  it('works over HTTP without a certificate file', async () => {
    const server = createHttpServer((_request, response) => response.end('<title>Wall</title>'));
    const origin = `http://127.0.0.1:${await listen(server, defer)}`;
    const machine = await installKiosk({ root, origin });
    const kiosk = await boot(machine);
    await expect.poll(() => kiosk.titles(), WAIT).toEqual(['Wall']);
    expect(await machine.watch()).toEqual(RESTARTS);
  });
});
