import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Run } from './apt.ts';
import { finishInstallation, install } from './installation.ts';
import { ALL_NEEDS } from './needs.ts';

const POLICY = 'usr/sbin/policy-rc.d';
const SAVED = `${POLICY}.before-rollcall`;
const OWN_POLICY = '#!/bin/sh\nexit 104\n';
const POLICY_OF_1_5 = '#!/bin/sh\n# Tests bring up daemons of their own.\nexit 101\n';
const { prometheus } = ALL_NEEDS;

function createMachine(files: Record<string, string> = {}) {
  const root = mkdtempSync(join(tmpdir(), 'rollcall-install-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (path: string, text = '') => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  };
  for (const folder of ['usr/sbin', 'var/lib']) mkdirSync(join(root, folder), { recursive: true });
  for (const [path, text] of Object.entries({ 'bin/systemctl': '', ...files })) write(path, text);
  const askPolicy = (env = {}) => spawnSync('/bin/sh', [join(root, POLICY)], { env }).status;
  const disabled: string[] = [];
  const answersToApt: (number | null)[] = [];
  const runWith =
    (aptResult: () => Promise<boolean>): Run =>
    async ([program, ...args], options) => {
      if (program === 'systemctl') disabled.push(...args.slice(2));
      if (program !== 'apt-get') return true;
      for (const unit of prometheus.units) write(`lib/systemd/system/${unit}`);
      answersToApt.push(askPolicy(options?.env));
      return aptResult();
    };
  return {
    root,
    run: runWith(async () => true),
    failing: { root, run: runWith(async () => false) },
    disabled,
    answersToApt,
    askPolicy,
    /** Starts an installation that never gets past apt. */
    killDuringInstallation: () =>
      new Promise<void>((resolve) => {
        void install({ root, run: runWith(() => new Promise(() => resolve())) }, prometheus);
      }),
    policies: () =>
      Object.fromEntries(
        readdirSync(join(root, 'usr/sbin')).map((name) => [
          `usr/sbin/${name}`,
          readFileSync(join(root, 'usr/sbin', name), 'utf8'),
        ]),
      ),
  };
}

describe.skipIf(process.platform !== 'linux')('installing a daemon', () => {
  test('neither starts it nor leaves it enabled', async () => {
    const machine = createMachine();
    expect(await install(machine, prometheus)).toBe(true);
    expect(machine).toMatchObject({ answersToApt: [101], disabled: prometheus.units });
    expect(machine.policies()).toEqual({});
  });

  test.each([
    'lib/systemd/system/prometheus.service',
    'etc/systemd/system/prometheus.service',
    'etc/init.d/prometheus',
  ])('does not disable the service of an existing %s', async (path) => {
    const machine = createMachine({ [path]: '' });
    await install(machine, prometheus);
    expect(machine.disabled).toEqual(['prometheus-alertmanager.service']);
  });

  test("restores the machine's policy after a failure", async () => {
    const machine = createMachine({ [POLICY]: OWN_POLICY });
    expect(await install(machine.failing, prometheus)).toBe(false);
    expect(machine.policies()).toEqual({ [POLICY]: OWN_POLICY });
  });

  test.each([
    ['allows other services to start', {}, 0],
    ["follows the machine's policy for other services", { [POLICY]: OWN_POLICY }, 104],
  ])('%s after it was killed', async (_title, files, answer) => {
    const machine = createMachine(files);
    await machine.killDuringInstallation();
    expect(machine.askPolicy()).toBe(answer);
  });

  test('finishes a killed installation once', async () => {
    const machine = createMachine({ [POLICY]: OWN_POLICY });
    await machine.killDuringInstallation();
    await finishInstallation(machine);
    await finishInstallation(machine);
    expect(machine.disabled).toEqual(prometheus.units);
    expect(machine.policies()).toEqual({ [POLICY]: OWN_POLICY });
  });

  test.each([
    ['alone', {}, {}],
    ['twice', { [SAVED]: POLICY_OF_1_5 }, {}],
    ["in place of the machine's", { [SAVED]: OWN_POLICY }, { [POLICY]: OWN_POLICY }],
  ])('removes the policy that 1.5.0 left %s', async (_title, files, expected) => {
    const machine = createMachine({ [POLICY]: POLICY_OF_1_5, ...files });
    await finishInstallation(machine);
    expect(machine.policies()).toEqual(expected);
  });

  test("overwrites neither of two policies of the machine's", async () => {
    const files = { [POLICY]: OWN_POLICY, [SAVED]: '#!/bin/sh\n' };
    const machine = createMachine(files);
    await expect(install(machine, prometheus)).rejects.toThrow('both exist');
    expect(machine.policies()).toEqual(files);
  });
});
