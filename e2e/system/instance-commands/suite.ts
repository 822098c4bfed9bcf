// Runs every command on many instances at once, and compares Rollcall with the process table.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { InstancesResponse } from '#core/wire/detail.ts';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { writeFiles } from '#e2e/clusters/credentials.ts';
import { environmentOf } from '#e2e/clusters/environment.ts';
import { startReal } from '#e2e/clusters/real.ts';
import type { MaybeAvailable, Software } from '#e2e/clusters/software.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import { KEY } from '../cluster-fixture.ts';
import { startRestartableProxy } from '../restartable-proxy.ts';
import { type Subject, createFleet } from './fleet.ts';

const TIMEOUT_MS = 600_000;
const SETTLE = { withinMs: 150_000, pauseMs: 500 };
/** The commands have reached the daemon by then, and no slow shutdown has ended. */
const INTERRUPT_AFTER_MS = 4000;

type Story = 'running' | 'requested' | 'problem' | 'deleted';

export function describeInstanceCommands(software: MaybeAvailable<Software>): void {
  if ('missing' in software) return it.skip(`not here: ${software.missing}`);
  describe(`instance commands on ${software.label}`, { timeout: TIMEOUT_MS }, () => defineTests(software));
}

function defineTests(software: Software): void {
  let cluster: TestCluster;
  let fleet: Awaited<ReturnType<typeof createFleet>>;
  let proxy: Awaited<ReturnType<typeof startRestartableProxy>>;
  let dir = '';

  beforeAll(async () => {
    cluster = await startReal(software, { offlineThresholdS: 11 });
    fleet = await createFleet(software, cluster);
    dir = await mkdtemp(join(tmpdir(), 'rollcall-commands-'));
    const files = await writeFiles(dir, cluster.admin, cluster.serverCertPem);
    const env = environmentOf({ endpoints: cluster.endpoints, files });
    proxy = await startRestartableProxy({ key: KEY, cwd: dir, env });
  }, TIMEOUT_MS);
  afterAll(async () => {
    await proxy?.stop();
    try {
      await fleet?.close();
    } finally {
      await cluster?.close();
      await rm(dir, { recursive: true, force: true });
    }
  });

  const withProblem = async (): Promise<string[]> =>
    ((await proxy.cluster()).snapshot.instanceProblems ?? []).map(({ name }) => name);

  /** What Rollcall says about each instance. Anything but a `Story` is a failure. */
  async function readStories(): Promise<(name: string) => string> {
    const { value } = InstancesResponse.parse(await proxy.ask('/instances'));
    const problems = await withProblem();
    return (name) => {
      const instance = value?.find((each) => each.name === name);
      if (instance === undefined) return 'deleted';
      if (problems.includes(name)) return 'problem';
      const { status, reason } = instance;
      if (status === 'Running') return 'running';
      // It becomes a problem after 5 minutes, which the unit tests cover.
      if (status === 'Frozen' && reason === null) return 'frozen';
      return reason?.kind === 'requested' ? 'requested' : `${status} (${JSON.stringify(reason)})`;
    };
  }

  /** `error` is the client's. A request that has failed can have had its effect or not. */
  function trueStories(
    { command, context }: Subject,
    hasProcess: boolean,
    error: string | null,
  ): (Story | 'frozen')[] {
    const { id, requestsStop } = command;
    if (hasProcess && error === null) return [id === 'pause' ? 'requested' : 'running'];
    if (hasProcess) return ['running', 'frozen', ...(requestsStop ? (['requested'] as const) : [])];
    if (!requestsStop) return ['problem'];
    // `publish` starts the instance again, and succeeds even if that fails. A killed daemon may never get that request.
    if (id === 'publish' && error === null)
      return context.name.endsWith('-interruption') ? ['problem', 'requested'] : ['problem'];
    const intended = id === 'delete' ? 'deleted' : 'requested';
    return error === null ? [intended] : [intended, 'requested', 'problem'];
  }

  const allRun = (subjects: readonly Subject[]): Promise<void> =>
    eventually(async () => {
      const storyOf = await readStories();
      expect(
        subjects.map(({ context }) => context.name).filter((name) => storyOf(name) !== 'running'),
      ).toEqual([]);
    }, SETTLE);

  /** Waits until Rollcall agrees with the process table, and returns its story of each instance. */
  const agrees = (subjects: readonly Subject[], errors: readonly (string | null)[]) =>
    eventually(async () => {
      const [storyOf, running] = [await readStories(), fleet.withProcess()];
      const rows = subjects.map((subject, index) => {
        const [{ name }, error = null] = [subject.context, errors[index]];
        return {
          name,
          story: storyOf(name),
          expected: trueStories(subject, running.has(name), error),
          error,
        };
      });
      expect(rows.filter(({ story, expected }) => !expected.some((each) => each === story))).toEqual([]);
      return Object.fromEntries(rows.map(({ name, story }) => [name, story]));
    }, SETTLE);

  it('tells the truth after commands that succeed and that fail, without a false alarm', async () => {
    const subjects = [...(await fleet.launch('success', 1)), ...(await fleet.launch('failure', 1))];
    await allRun(subjects);
    const reported = new Set<string>();
    const record = async (): Promise<void> => {
      for (const name of await withProblem()) reported.add(name);
    };
    const timer = setInterval(() => void record(), 250);
    onTestFinished(() => clearInterval(timer));
    const errors = await Promise.all(subjects.map(fleet.perform));
    await eventually(async () => expect(await withProblem()).toContain('stop-start-failure'), SETTLE);
    const stories = await agrees(subjects, errors);

    expect([...reported].filter((name) => stories[name] !== 'problem')).toEqual([]);
    expect(stories).toMatchObject({
      'stop-success': 'requested',
      'stop-start-success': 'running',
      'restart-success': 'running',
      'restore-success': 'running',
      'restart-failure': 'problem',
      'force-restart-failure': 'problem',
      'power-off-success': 'problem',
    });
  });

  it('tells the truth after commands whose daemon is killed', async () => {
    const subjects = await fleet.launch('interruption', 2);
    await allRun(subjects);
    const member = cluster.memberNames[2] ?? '';
    const performed = Promise.all(subjects.map(fleet.perform));
    await sleep(INTERRUPT_AFTER_MS);
    await cluster.kill(member);
    const errors = await performed;
    await cluster.start(member);
    await eventually(() => expect(fleet.withProcess()).not.toContain('restart-interruption'), SETTLE);
    expect(await agrees(subjects, errors)).toMatchObject({ 'restart-interruption': 'problem' });
  });
}
