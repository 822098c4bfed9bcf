// Kills a voter of a real cluster while another member is ready for maintenance.

import { expect, it, onTestFinished } from 'vitest';
import { findLxd } from '#e2e/clusters/lxd.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import { startRollingFixture } from '../rolling-fixture.ts';

const EXIT = { ready: 0, done: 3, timeout: 6 };

// The reaction is Rollcall's own. suite.ts checks the gates with a dead voter on each product.
const software = await findLxd();

it.skipIf('missing' in software)(
  '"ready" is withdrawn while a voter is dead, and the run finishes after it returns',
  { timeout: 240_000 },
  async ({ annotate }) => {
    if ('missing' in software) return;
    const fixture = await startRollingFixture(software, onTestFinished);
    const { cluster, maintenance, latestRun } = fixture;
    const expectExit = async (code: number, ...args: string[]): Promise<void> => {
      const result = await maintenance(...args);
      expect(result.code, result.stderr).toBe(code);
    };
    const leader = await cluster.leader();
    const [member = '', voter = ''] = cluster.memberNames.filter((name) => name !== leader);
    await expectExit(0, 'start', '--members', member, '--wait-for', 'continue');
    await expectExit(EXIT.ready, 'wait', '--timeout', '2m');

    await cluster.kill(voter);
    await eventually(async () => expect((await latestRun())?.members[0]?.step).toBe('gates'), {
      pauseMs: 50,
    });
    await eventually(async () => expect((await latestRun())?.hold?.reason).toContain(voter));
    // Longer than the offline threshold, after which the cluster may reassign its roles.
    await expectExit(EXIT.timeout, 'wait', member, '--timeout', '15s');

    await cluster.start(voter);
    await expectExit(EXIT.ready, 'wait', member, '--timeout', '2m');
    await expectExit(0, 'continue', member);
    await expectExit(EXIT.done, 'wait', '--timeout', '2m');
    expect(await fixture.instances()).toEqual(fixture.initialInstances);
    await annotate((await latestRun())?.log.map(({ text }) => text).join('\n') ?? '');
  },
);
