/**
 * Starts several proxies that share one database and the same simulated clusters, as behind a load balancer.
 */

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Sim, type SimOptions, startSim } from '#sim/sim.ts';
import { type Certificate, writeConfig } from '../fixtures/clusters.ts';
import { type Relay, startRelay } from '../fixtures/relay.ts';
import { PASSWORD, type PostgresServer, type TestDatabase } from './postgres-server.ts';
import { type RestartableProxy, startRestartableProxy } from './restartable-proxy.ts';

export const KEY = 'prod';
const NAMES = ['one', 'two', 'three'] as const;

export type Proxy = {
  name: string;
  watch: RestartableProxy;
  /** Relays the proxy's database connections, so tests can cut them. */
  relay: Relay;
};

export type SharedProxies = {
  place: TestDatabase;
  /** The cluster `KEY`. */
  sim: Sim;
  sims: ReadonlyMap<string, Sim>;
  proxies: readonly Proxy[];
  /** The proxy that currently polls, according to its log. */
  leader(): Proxy | undefined;
  /** The first proxy's configuration directory. */
  dir: string;
  close(): Promise<void>;
};

export type SharedProxiesOptions = {
  /** Defaults to 3. */
  count?: 2 | 3;
  beatMs: number;
  /** Defaults to `restricted`. */
  certificate?: Certificate;
  /** Enables actions without login. */
  acting?: boolean;
  /** Extra configuration for every proxy. */
  more?: Readonly<Record<string, unknown>>;
  cluster?: SimOptions;
  /** The keys of additional clusters. */
  others?: readonly string[];
};

export async function startSharedProxies(
  server: PostgresServer,
  {
    count = 3,
    beatMs,
    certificate = 'restricted',
    acting = false,
    more = {},
    cluster = {},
    others = [],
  }: SharedProxiesOptions,
): Promise<SharedProxies> {
  const undo: (() => Promise<unknown>)[] = [];
  const close = async (): Promise<void> => {
    for (const step of undo.splice(0).toReversed()) await step();
  };
  try {
    const cwd = await mkdtemp(join(tmpdir(), 'rollcall-three-'));
    undo.push(() => rm(cwd, { recursive: true, force: true }));
    const place = await server.makeDatabase();
    const sims = new Map<string, Sim>();
    for (const key of [KEY, ...others]) {
      const started = await startSim({
        members: 5,
        speed: 20,
        instances: 10,
        version: 'lxd-5.0',
        ...cluster,
      });
      undo.push(() => started.close());
      sims.set(key, started);
    }
    const sim = sims.get(KEY);
    if (sim === undefined) throw new Error('the default cluster is missing');
    const proxies: Proxy[] = [];
    for (const name of NAMES.slice(0, count)) {
      const relay = await startRelay(`http://127.0.0.1:${place.port}`);
      undo.push(() => relay.close());
      const dir = join(cwd, name);
      await mkdir(dir);
      await writeFile(join(dir, 'database.secret'), PASSWORD, { mode: 0o600 });
      const { host } = new URL(relay.url);
      const store = {
        postgres: `postgres://rollcall@${host}/${place.database}`,
        passwordFile: 'database.secret',
      };
      await writeConfig(dir, dir, {
        clusters: sims,
        beatMs,
        certificate,
        acting,
        more: { store, ...more },
      });
      const watch = await startRestartableProxy({ key: KEY, cwd: dir });
      undo.push(() => watch.kill());
      proxies.push({ name, watch, relay });
    }
    const hasLead = ({ watch }: Proxy): boolean => {
      const output = watch.output();
      const [leads, ...leadsNot] = [
        'this Rollcall polls the clusters for all',
        'another Rollcall polls',
        'polls the clusters itself',
      ].map((words) => output.lastIndexOf(words));
      return leadsNot.every((at) => at < (leads ?? -1));
    };
    return {
      place,
      sim,
      sims,
      proxies,
      leader: () => proxies.find(hasLead),
      dir: join(cwd, NAMES[0]),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
