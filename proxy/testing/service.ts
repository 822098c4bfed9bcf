/** Runs the full service as `rollcall start` does, on a free port with simulated clusters. */

import { pino } from 'pino';
import { type ServeDeps, type Service, serve } from '../app/serve.ts';
import type { ClusterConfig, Config } from '../core/config/config.ts';
import { openMemory } from '../core/history/testing/memory-store.ts';
import type { PemPair, Sim } from '../sim/sim.ts';
import { TEST_CONFIG } from './config.ts';
import { STUB_ENROLLER } from './stub-enroller.ts';

const NEXT_CENTURY_MS = Date.UTC(2100, 0);

/** Returns the configuration for a simulated cluster. */
export const clusterOf = (sim: Sim, key = 'prod', client: PemPair = sim.restricted): ClusterConfig => ({
  key,
  name: key,
  endpoints: sim.endpoints,
  clientCertPem: client.certPem,
  clientKeyPem: client.keyPem,
  serverFingerprint: sim.serverFingerprint,
  clientCertNotAfterMs: NEXT_CENTURY_MS,
  serverCertNotAfterMs: null,
  files: null,
  from: 'file',
});

type Settings = Pick<Config, 'dataDir' | 'clusters'> & Partial<Config>;

export const configOf = (settings: Settings): Config => ({
  ...TEST_CONFIG,
  ...settings,
});

/** Defaults to an in-memory store and a silent logger. */
export function startService(settings: Settings, deps: Partial<ServeDeps> = {}): Promise<Service> {
  const config = configOf(settings);
  return serve({
    config,
    log: pino({ level: 'silent' }),
    version: '1.2.3',
    staticDir: null,
    enrolling: STUB_ENROLLER,
    replace: () => 'not in this test',
    readSettings: () => ({ ok: true, config, warnings: [] }),
    openStore: async () => openMemory(),
    now: Date.now,
    random: () => 0.5,
    ...deps,
  });
}
