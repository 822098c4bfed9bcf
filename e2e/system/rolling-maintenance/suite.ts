// Takes real clusters through rolling maintenance. A daemon restart stands in for the reboot.

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import * as z from 'zod/mini';
import { ClusterResponse } from '#core/wire/api.ts';
import { IncidentsResponse } from '#core/wire/incident.ts';
import { MaintenanceReport } from '#core/wire/maintenance-run.ts';
import type { MaintenanceStep } from '#core/wire/maintenance-summary.ts';
import type { MaybeAvailable, Software } from '#e2e/clusters/software.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import { type RollingFixture, startRollingFixture } from '../rolling-fixture.ts';

const ROOT = join(import.meta.dirname, '../../..');
const EXIT = { ready: 0, done: 3, paused: 4, aborted: 5 };
const EVACUATE_AND_RESTORE = ['Evacuating cluster member', 'Restoring cluster member'];

/** Longer than the offline threshold of 11 s plus a heartbeat interval, so that the cluster notices the outage as it does in a real reboot. */
const LONG_REBOOT_MS = 20_000;

/** A member's turn can take about two minutes while other system tests share two cores. */
const TURN_TIMEOUT_MS = 180_000;
/** Allows for three turns, and one more for the setup and the second run. */
const TIMEOUT_MS = 4 * TURN_TIMEOUT_MS;

/** `drive` takes a run through all members and returns them in order. Rollcall is killed during the step `killAt`. */
export function testRollingMaintenance(
  software: MaybeAvailable<Software>,
  drive: (fixture: RollingFixture) => Promise<string[]>,
  killAt: MaintenanceStep,
): void {
  if ('missing' in software) {
    it.skip(`not here: ${software.missing}`);
    return;
  }
  it(
    'a run survives SIGKILL, and a second run pauses when a member is dead',
    { timeout: TIMEOUT_MS },
    async () => {
      const fixture = await startRollingFixture(software, onTestFinished);
      const leader = await fixture.cluster.leader();
      const [restarted] = await Promise.all([drive(fixture), crashDuringSecondTurn(fixture, killAt)]);
      expect(restarted.toSorted()).toEqual(fixture.cluster.memberNames.toSorted());
      expect(restarted.at(-1)).toBe(leader);
      await expectCompleteRun(fixture);
      await expectPauseAtGate(fixture);
    },
  );
}

/**
 * Relies on Rollcall to detect the restart on LXD 5.0. Later versions report the host's uptime, so a daemon restart
 * does not count as a reboot and the script continues explicitly. Returns the restarted members in order.
 */
export async function driveWithScript({ cluster, maintenance, restartDaemon, latestRun }: RollingFixture) {
  const reportsUptime = !cluster.label.startsWith('LXD 5.0.');
  const started = await maintenance('start');
  expect(started, started.stderr).toMatchObject({ code: 0 });
  const restarted: string[] = [];
  for (;;) {
    const { code, stdout, stderr } = await maintenance('wait');
    if (code === EXIT.done) return restarted;
    expect(code, stderr).toBe(EXIT.ready);
    const member = stdout.trim();
    await restartDaemon(member, restarted.length === 0 ? LONG_REBOOT_MS : 0);
    restarted.push(member);
    if (reportsUptime) {
      const continued = await maintenance('continue', member);
      expect(continued, continued.stderr).toMatchObject({ code: 0 });
    }
    await eventually(async () =>
      expect((await latestRun())?.members.find(({ name }) => name === member)).toMatchObject({
        evidence: reportsUptime ? 'continue' : 'daemon-restart',
      }),
    );
  }
}

/** Runs the playbook from the manual, with member tasks that request a daemon restart from this process. */
export async function driveWithPlaybook({ cluster, dir, url, token, restartDaemon }: RollingFixture) {
  const restarted: string[] = [];
  const server = createServer((request, response) => {
    const member = request.url?.slice(1) ?? '';
    restarted.push(member);
    restartDaemon(member).then(
      () => response.end(),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port } = z.object({ port: z.number() }).parse(server.address());

  // Each host has its own interpreter, so a task can report which host it was delegated to.
  const hosts = cluster.memberNames.map(
    (name) => `${name} ansible_python_interpreter="/usr/bin/env MEMBER=${name} /usr/bin/python3"`,
  );
  const inventory = ['[cluster]', ...hosts, '[cluster:vars]', 'ansible_connection=local'];
  await writeFile(join(dir, 'inventory.ini'), inventory.join('\n'));
  const uri = `http://127.0.0.1:${port}/{{ target.stdout }}`;
  const tasks = [
    { 'ansible.builtin.command': 'printenv MEMBER', register: 'target', become: false },
    {
      'ansible.builtin.uri': { url: uri, timeout: 240, use_proxy: false, return_content: true },
      become: false,
    },
  ];
  await writeFile(join(dir, 'restart.json'), JSON.stringify(tasks));
  const variables = {
    rollcall: `'${process.execPath}' '${join(ROOT, 'compiled/main.js')}'`,
    member_tasks: join(dir, 'restart.json'),
  };
  const playbook = join(ROOT, 'docs/ansible/rolling-maintenance.yaml');
  const env = {
    PATH: process.env['PATH'],
    HOME: dir,
    LC_ALL: 'C.UTF-8',
    ROLLCALL_URL: url,
    ROLLCALL_TOKEN: token,
  };
  const args = [
    '--become',
    '--inventory',
    'inventory.ini',
    '--extra-vars',
    JSON.stringify(variables),
    playbook,
  ];
  // Ansible leaves its tasks running when it is killed. `timeout` passes the signal on to them.
  const command = [String(TIMEOUT_MS / 1000), 'ansible-playbook', ...args];
  const running = promisify(execFile)('timeout', command, { cwd: dir, env });
  onTestFinished(() => void running.child.kill());
  // Ansible prints the errors of tasks to standard output.
  await running.catch((error: Error & { stdout: string }) => expect.fail(error.message + error.stdout));
  return restarted;
}

async function crashDuringSecondTurn(fixture: RollingFixture, step: MaintenanceStep): Promise<void> {
  const { latestRun, operations, crashProxy } = fixture;
  await eventually(async () => expect((await latestRun())?.members[0]?.step).toBe('done'), {
    withinMs: TURN_TIMEOUT_MS,
  });
  // Wait for the cluster's event, so that Rollcall dies while the operation is running.
  await eventually(() => expect(operations()).toHaveLength(step === 'evacuating' ? 3 : 4), {
    pauseMs: 10,
    withinMs: TURN_TIMEOUT_MS,
  });
  expect((await latestRun())?.members[1]?.step).toBe(step);
  await crashProxy();
}

async function expectCompleteRun(fixture: RollingFixture): Promise<void> {
  const { cluster, initialInstances, maintenance } = fixture;
  expect(await fixture.instances()).toEqual(initialInstances);
  expect(fixture.operations()).toEqual(cluster.memberNames.flatMap(() => EVACUATE_AND_RESTORE));

  const report = MaintenanceReport.parse(JSON.parse((await maintenance('status', '--json')).stdout));
  expect(report).toMatchObject({
    state: 'done',
    by: 'scripts',
    members: cluster.memberNames.map(() => ({ step: 'done' })),
  });
  const downtime = report.downtime.toSorted((a, b) => a.name.localeCompare(b.name));
  expect(downtime).toMatchObject(initialInstances);
  for (const { downtimeMs } of downtime) expect(downtimeMs).toBeGreaterThan(0);
  const headers = { authorization: `Bearer ${fixture.token}` };
  const incidents = await fetch(`${fixture.url}/api/incidents`, { headers });
  expect(IncidentsResponse.parse(await incidents.json()).items).toEqual([]);
}

async function expectPauseAtGate(fixture: RollingFixture): Promise<void> {
  const { cluster, maintenance, latestRun, operations, read } = fixture;
  const leader = await cluster.leader();
  const [member = '', dead = ''] = cluster.memberNames.filter((name) => name !== leader);
  const before = operations();
  await cluster.kill(dead);
  const started = await maintenance('start', '--members', member);
  expect(started, started.stderr).toMatchObject({ code: 0 });

  expect(await maintenance('wait')).toMatchObject({ code: EXIT.paused, stdout: '' });
  const run = await latestRun();
  expect(run).toMatchObject({
    pause: { kind: 'gate', message: expect.stringContaining(dead) },
    members: [{ name: member, step: 'gates' }],
  });
  expect(run?.members[0]?.gates.find(({ id }) => id === 'quorum')?.state).toMatch(/^(?:failed|unknown)$/);
  await eventually(async () =>
    expect(ClusterResponse.parse(JSON.parse(await read(''))).snapshot.incident).toBeDefined(),
  );

  expect(await maintenance('abort')).toMatchObject({ code: 0 });
  expect(await maintenance('wait')).toMatchObject({ code: EXIT.aborted });
  expect(operations()).toEqual(before);
  expect(await fixture.statuses()).toMatchObject({ [member]: 'Online' });
}
