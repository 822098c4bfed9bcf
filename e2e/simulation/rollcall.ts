/** Runs the real service in this thread, with its default settings and a SQLite file. */

import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { InjectOptions, LightMyRequestResponse } from 'fastify';
import { type Service, serve } from '#app/serve.ts';
import type { Config } from '#core/config/config.ts';
import { systemFiles } from '#core/config/files.ts';
import { DEFAULT_FILE, parseConfig } from '#core/config/parse-config.ts';
import { formatProblem } from '#core/config/problems.ts';
import { openStore } from '#core/history/open.ts';
import { VERSION } from '#core/util/version.ts';
import { type Random, seededRandom } from '#sim/random.ts';
import type { PemPair } from '#sim/sim.ts';
import { STUB_ENROLLER } from '#testing/stub-enroller.ts';
import type { Api, CheckResult } from './checker.ts';
import { createTimelineLog } from './timeline-log.ts';

/** `actions` must differ from `client`. Null disables actions. */
export type Connection = {
  endpoints: readonly string[];
  serverCertPem: string;
  client: PemPair;
  actions: PemPair | null;
  /** Further options of the cluster. */
  options?: object | undefined;
};

/** The content of `rollcall.yaml`, with a connection in place of each cluster's files. */
export type Settings = { clusters: Readonly<Record<string, Connection>>; [section: string]: unknown };

export class Rollcall {
  readonly #directory = mkdtempSync(join(tmpdir(), 'rollcall-simulation-'));
  readonly #config: Config;
  readonly #random: Random;
  #service: Service | null = null;
  /** True while a killed service closes. Its notifications must be discarded. */
  isBeingKilled = false;
  readonly decisions: CheckResult['timeline'] = [];

  constructor(settings: Settings, seed: number) {
    this.#config = configure(this.#directory, settings);
    this.#random = seededRandom(seed);
  }

  get isRunning(): boolean {
    return this.#service !== null;
  }

  /** Returns 502 while Rollcall is not running, as a reverse proxy would. */
  readonly api: Api = async (url, init) => {
    if (this.#service === null) return { status: 502, text: '' };
    const hasBody = init?.body !== undefined;
    const { statusCode, body } = await this.inject({
      url,
      method: init?.method ?? 'GET',
      headers: { 'x-rollcall': '1', ...(hasBody && { 'content-type': 'application/json' }) },
      ...(hasBody && { payload: JSON.stringify(init.body) }),
    });
    return { status: statusCode, text: body };
  };

  inject(request: InjectOptions): Promise<LightMyRequestResponse> {
    if (this.#service === null) throw new Error('Rollcall is not running');
    return this.#service.app.inject(request);
  }

  async start(): Promise<void> {
    const config = this.#config;
    this.#service = await serve({
      config,
      log: createTimelineLog(config.logLevel, this.decisions),
      version: VERSION,
      staticDir: null,
      enrolling: STUB_ENROLLER,
      readSettings: () => ({ ok: true, config, warnings: [] }),
      replace: () => 'the simulation does not reload the configuration',
      async openStore(location) {
        const store = await openStore(location ?? ':memory:');
        if (!store.ok) throw new Error(store.error.message);
        return store.value;
      },
      now: Date.now,
      random: this.#random,
    });
  }

  async stop(): Promise<void> {
    const service = this.#service;
    this.#service = null;
    await service?.close();
  }

  /** Leaves the files as SIGKILL would, by discarding everything that the shutdown writes. */
  async kill(): Promise<void> {
    const { dataDir } = this.#config;
    const copy = join(this.#directory, 'killed');
    cpSync(dataDir, copy, { recursive: true, filter: (file) => !file.endsWith('-shm') });
    this.isBeingKilled = true;
    await this.stop();
    this.isBeingKilled = false;
    rmSync(dataDir, { recursive: true });
    renameSync(copy, dataDir);
  }

  async remove(): Promise<void> {
    await this.stop();
    rmSync(this.#directory, { recursive: true });
  }
}

function configure(cwd: string, settings: Settings): Config {
  const write = (name: string, text: string): string => {
    writeFileSync(join(cwd, name), text, { mode: 0o600 });
    return name;
  };
  const writePair = (name: string, { certPem, keyPem }: PemPair): object => ({
    clientCert: write(`${name}.crt`, certPem),
    clientKey: write(`${name}.key`, keyPem),
  });
  const clusters = Object.entries(settings.clusters).map(
    ([name, { endpoints, serverCertPem, client, actions, options }]) => ({
      name,
      endpoints,
      ...options,
      serverCert: write(`${name}-server.crt`, serverCertPem),
      ...writePair(name, client),
      ...(actions !== null && {
        actions: { ...writePair(`${name}-actions`, actions), withoutLogIn: !('access' in settings) },
      }),
    }),
  );
  write(DEFAULT_FILE, JSON.stringify({ ...settings, clusters }));
  const env = { ROLLCALL_LOG_LEVEL: process.env['ROLLCALL_LOG_LEVEL'] ?? 'silent' };
  const read = parseConfig({ env, flags: {}, cwd, files: systemFiles, nowMs: Date.now() });
  if (!read.ok) throw new Error(read.problems.map(formatProblem).join('\n'));
  // Without a file, there is no file watcher, whose events would arrive in real time.
  return { ...read.config, file: null, listen: { ...read.config.listen, port: 0 } };
}
