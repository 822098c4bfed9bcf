import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { findIncus } from '#e2e/clusters/incus.ts';
import { whyMissing } from '#e2e/packages/needs.ts';
import { driveWithPlaybook, testRollingMaintenance } from './suite.ts';

const ROOT = join(import.meta.dirname, '../../..');
const noAnsible = whyMissing('ansible');

testRollingMaintenance(
  noAnsible ? { missing: noAnsible } : await findIncus(7),
  driveWithPlaybook,
  'restoring',
);

// The run above replaces these tasks, which would patch and reboot this machine.
it.skipIf(noAnsible)('the default member tasks are valid with only ansible-core', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-ansible-'));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const tasks = [{ 'ansible.builtin.import_tasks': join(ROOT, 'docs/ansible/patch-and-reboot.yaml') }];
  await writeFile(join(dir, 'play.json'), JSON.stringify([{ hosts: 'cluster', tasks }]));
  const env = { PATH: process.env['PATH'], HOME: dir, LC_ALL: 'C.UTF-8' };
  const args = ['--list-tasks', 'play.json'];
  const { stdout } = await promisify(execFile)('ansible-playbook', args, { cwd: dir, env });
  expect(stdout).toMatch(/Upgrade the packages.*Reboot/s);
});
