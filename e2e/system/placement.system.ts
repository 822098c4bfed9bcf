// Differential test: previews against what real daemons do. Set PLACEMENT_SEED to try other instances.
import { availableParallelism } from 'node:os';
import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { Action } from '../../proxy/wire/action.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startActionsFixture } from './actions-fixture.ts';
import { prepareLab } from './placement/lab.ts';
import { readInstances } from './placement/observe.ts';
import { connectToRollcall } from './placement/operator.ts';
import { type CheckedAction, runRound } from './placement/round.ts';
import { PLAIN_INSTANCE, generateScenarios } from './placement/scenario.ts';

const SEED = Number(process.env['PLACEMENT_SEED'] ?? 20_261_226);
const MIN_PREDICTED_INSTANCES = 60;
/** On a host with 32 or more CPU threads Incus moves instances in parallel, so a failure makes the others unpredictable. */
const MAX_UNKNOWN_SHARE = availableParallelism() < 32 ? 0.02 : 0.25;

/** Each daemon runs more than a dozen evacuations and restores, while other system tests share the CPU. */
const TIMEOUT_MS = 45 * 60_000;

const lxd = await findLxd();

for (const [title, software] of [
  ['LXD', lxd],
  ['Incus 6', await findIncus(6)],
  ['Incus 7', await findIncus(7)],
] as const) {
  const missing = 'missing' in software ? `: ${software.missing}` : '';
  it.skipIf('missing' in software)(
    `${title} evacuates and restores instances as previewed (seed ${SEED})${missing}`,
    async ({ onTestFinished, annotate }) => {
      if ('missing' in software) return;
      const desk = await startActionsFixture(software, onTestFinished);
      const lab = await prepareLab(desk.cluster, onTestFinished);
      const operator = await connectToRollcall(desk);

      const actions: CheckedAction[] = [];
      for (const scenario of generateScenarios(SEED, software.product)) {
        const round = await runRound(lab, operator, scenario);
        expect.soft(round.flatMap(({ mismatches }) => mismatches)).toEqual([]);
        actions.push(...round);
      }
      await annotate(summarize(actions));

      const evacuated = actions.flatMap(({ kind, plans }) => (kind === 'evacuate' ? plans : []));
      const predicted = evacuated.filter(({ outcome }) => outcome !== 'unknown');
      expect(predicted.length).toBeGreaterThanOrEqual(MIN_PREDICTED_INSTANCES);
      // Live migration is missing because it needs VMs or CRIU.
      expect(predicted.map(({ outcome }) => outcome)).toEqual(
        expect.arrayContaining(['deleted', 'fails', 'stops', 'restarts', 'moves-stopped', 'unchanged']),
      );
      const all = actions.flatMap(({ plans }) => plans);
      const unknown = all.filter(({ outcome }) => outcome === 'unknown');
      expect(unknown.length / all.length).toBeLessThanOrEqual(MAX_UNKNOWN_SHARE);
      expect(actions.filter(({ failed }) => failed)).not.toEqual([]);
    },
    TIMEOUT_MS,
  );
}

function summarize(actions: readonly CheckedAction[]): string {
  return [...Map.groupBy(actions, ({ kind }) => kind)]
    .map(([kind, runs]) => {
      const plans = runs.flatMap((run) => run.plans);
      const outcomes = [...Map.groupBy(plans, ({ outcome }) => outcome)].map(
        ([outcome, { length }]) => `${length} ${outcome}`,
      );
      const failures = runs.filter(({ failed }) => failed).length;
      const targets = plans.filter(({ target }) => target !== null).length;
      return `${kind}: ${runs.length} runs (${failures} failed), ${plans.length} instances (${outcomes.join(', ')}), ${targets} exact targets`;
    })
    .join('\n');
}

const Server = z.object({ environment: z.object({ server_pid: z.number() }) });

it.skipIf('missing' in lxd || !lxd.label.startsWith('LXD 5.'))(
  'rejects the evacuation that would crash LXD 5, and accepts it with cluster.evacuate=stop',
  async ({ onTestFinished }) => {
    if ('missing' in lxd) return;
    const desk = await startActionsFixture(lxd, onTestFinished);
    const lab = await prepareLab(desk.cluster, onTestFinished);
    const operator = await connectToRollcall(desk);
    await lab.build({
      schedulers: { first: 'all', second: 'all' },
      instances: [{ ...PLAIN_INSTANCE, name: 'files', devices: ['host-directory'] }],
    });
    const daemonPid = async (): Promise<number> =>
      Server.parse(await lab.api.request('GET', '/1.0')).environment.server_pid;
    const [pid, instances] = [await daemonPid(), await readInstances(lab.api)];
    const evacuate: Action = { kind: 'evacuate', member: lab.members.source, mode: 'auto' };

    const { status, body } = await operator.start(evacuate);
    expect(status).toBe(409);
    expect(body).toMatchObject({ message: expect.stringMatching(/files.*cluster\.evacuate=stop/) });
    expect(await readInstances(lab.api)).toEqual(instances);

    await lab.api.request('PATCH', '/1.0/instances/files', { config: { 'cluster.evacuate': 'stop' } });
    expect(await operator.run(evacuate)).toBe(null);
    expect(await daemonPid()).toBe(pid);
  },
);
