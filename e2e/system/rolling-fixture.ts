/** A real cluster with running containers, and the means to drive and observe rolling maintenance on it. */

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import * as z from 'zod/mini';
import { MaintenanceRuns, type MaintenanceRun } from '#core/wire/maintenance-run.ts';
import { makeAdministrator } from '../clusters/administrator.ts';
import type { Software } from '../clusters/software.ts';
import { type Listener, listen } from '../contract/events.ts';
import { eventually } from '../contract/eventually.ts';
import { connectTo } from '../contract/https.ts';
import { type ProcessResult, runProxy } from '../proxy-process.ts';
import { type ActionsFixture, startActionsFixture } from './actions-fixture.ts';

const Instances = z.array(z.object({ name: z.string(), location: z.string(), status: z.string() }));
const Operation = z.object({ id: z.string(), description: z.string() });

export type RollingFixture = ActionsFixture & {
  /** The containers as they were before the first run, sorted by name. */
  initialInstances: z.infer<typeof Instances>;
  /** Reads the containers from the cluster, sorted by name. */
  instances(): Promise<z.infer<typeof Instances>>;
  /** Runs `rollcall maintenance ARGS` against the server's URL. */
  maintenance(...args: string[]): Promise<ProcessResult>;
  latestRun(): Promise<MaintenanceRun | undefined>;
  /** Stops the member's daemon for at least `downMs`, checks that the cluster has quorum, and starts it again. */
  restartDaemon(member: string, downMs?: number): Promise<void>;
  /** The evacuations and restores that the cluster has announced in events, oldest first. */
  operations(): string[];
};

export async function startRollingFixture(
  software: Software,
  onFinished: (end: () => Promise<void>) => void,
): Promise<RollingFixture> {
  const fixture = await startActionsFixture(software, onFinished);
  const { cluster, dir, url } = fixture;
  const { admin, serverCertPem, memberNames } = cluster;
  const adminAt = (member: string) =>
    makeAdministrator({ endpoint: () => cluster.endpointOf(member), admin, serverCertPem });
  const instancesAt = async (member: string): Promise<z.infer<typeof Instances>> =>
    Instances.parse(
      await adminAt(member).request({ method: 'GET', path: '/1.0/instances?recursion=1' }),
    ).toSorted((a, b) => a.name.localeCompare(b.name));
  const [first = '', second = ''] = memberNames;

  const containers = [
    ...memberNames.map((member, index) => ({ name: `web-${index}`, member })),
    { name: 'db', member: second },
  ];
  for (const container of containers) await cluster.createInstance(container);
  // This container stays on its member, stopped, while the others move.
  const config = { 'cluster.evacuate': 'stop' };
  await adminAt(first).request({ method: 'PATCH', path: '/1.0/instances/db', json: { config } });
  const instances = containers.map(({ name }) => ({ project: 'default', name }));
  await fixture.runAction({ kind: 'change-instances', change: 'start', instances, force: false });
  const initialInstances = await instancesAt(first);
  expect(initialInstances.map(({ status }) => status)).toEqual(containers.map(() => 'Running'));

  const listeners: Listener[] = [];
  const listenTo = async (member: string): Promise<void> => {
    const client = connectTo(cluster.endpointOf(member), admin);
    const listener = await eventually(() => listen(client, 'type=operation'));
    listeners.push(listener);
    onFinished(async () => {
      listener.close();
      await client.agent.destroy();
    });
  };
  await Promise.all(memberNames.map(listenTo));

  const connection = ['--url', url, '--token-file', join(dir, 'rollcall.token')];
  return {
    ...fixture,
    initialInstances,
    instances: () => instancesAt(first),
    maintenance: (...args) => runProxy({ cwd: dir, args: ['maintenance', ...args, ...connection] }),
    latestRun: async () => MaintenanceRuns.parse(JSON.parse(await fixture.read('/maintenance'))).runs[0],
    async restartDaemon(member, downMs = 0) {
      const other = member === first ? second : first;
      const hosted = (await instancesAt(other)).filter(({ location }) => location === member);
      expect(hosted.filter(({ status }) => status === 'Running')).toEqual([]);
      await cluster.stop(member);
      await sleep(downMs);
      // A write needs quorum, and the stopped daemon cannot help to regain it.
      const json = { description: `${member} is down` };
      await eventually(
        () => adminAt(other).request({ method: 'PATCH', path: '/1.0/profiles/default', json }),
        { withinMs: 60_000 },
      );
      await cluster.start(member);
      await listenTo(member);
    },
    operations() {
      const operations = listeners
        .flatMap(({ events }) => events)
        .toSorted((a, b) => Date.parse(a.timestamp) - Date.parse(b.timestamp))
        .map(({ metadata }) => Operation.parse(metadata));
      return [...new Map(operations.map(({ id, description }) => [id, description])).values()].filter(
        (description) => description.endsWith(' cluster member'),
      );
    },
  };
}
