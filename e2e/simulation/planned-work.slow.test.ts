/** Work excuses a stopped instance while it is seen to run or has succeeded, and not otherwise. */

import { afterAll, describe, expect, test } from 'vitest';
import { allViolations } from './output.ts';
import type { RunResult } from './run.ts';
import { Runner } from './runner.ts';
import type { InstanceSetup, Setup, Step } from './scenario.ts';

const runner = new Runner();
afterAll(() => runner.close());

const instance = (id: string, storage: InstanceSetup['storage']): InstanceSetup => ({
  id,
  project: 'default',
  member: 'node-2',
  type: 'container',
  storage,
  autostart: true,
  watch: true,
});

const EVACUATION = { kind: 'evacuate', atS: 10, member: 'node-2', forS: 70, fails: null } as const;
const stopped = (atS: number, forS: number): Step => ({ kind: 'restart-rollcall', atS, clean: true, forS });

describe.each(['lxd-5.21', 'lxd-6'] as const)('%s', (version) => {
  async function run(changes: Partial<Setup>, steps: Step[]): Promise<RunResult> {
    const instances = [instance('cache', 'local'), instance('db', 'local'), instance('web', 'remote')];
    const setup: Setup = { version, access: 'viewer', members: 3, healing: false, instances, ...changes };
    const result = await runner.run({ seed: 1, setup, steps: steps.toSorted((a, b) => a.atS - b.atS) });
    expect(result.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(steps));
    expect(allViolations(1, result)).toEqual([]);
    return result;
  }

  test.each<[string, Partial<Setup>, Step[]]>([
    ['takes 40 s per instance', { workS: 160 }, []],
    ['continues across restarts of Rollcall', { workS: 160 }, [stopped(55, 10), stopped(250, 10)]],
    ['ends while Rollcall is stopped', { workS: 20 }, [stopped(17, 30), stopped(107, 30)]],
    ['begins and ends while Rollcall is stopped', {}, [stopped(5, 20), stopped(78, 20)]],
    ['sends no events', {}, [{ kind: 'lose-events', atS: 5, forS: 70 }]],
    ['has no visible operation', { access: 'projects' }, []],
  ])('sends no message about successful work that %s', async (_title, setup, steps) => {
    expect((await run(setup, [EVACUATION, ...steps])).log.messages).toEqual([]);
  });

  test('names the instance at which a restore without a visible operation has failed', async () => {
    const setup: Partial<Setup> = { access: 'projects', workS: 20, instances: [instance('db', 'local')] };
    const { messages } = await run(setup, [
      { ...EVACUATION, fails: 'restore' },
      { kind: 'receiver-down', atS: 180, forS: 1 },
    ]);
    expect(JSON.stringify(messages)).toMatch(/db.*cannot tell/);
  });
});
