/** A real cluster and a working directory for `rollcall enroll`. */

import { mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach } from 'vitest';
import { ClusterResponse } from '#core/wire/api.ts';
import type { Identity, TestCluster } from '../clusters/cluster.ts';
import type { Target } from '../contract/targets.ts';
import { type ProcessResult, runProxy } from '../proxy-process.ts';
import { getJson } from './http.ts';

export type EnrollFixture = {
  readonly cluster: TestCluster;
  /** A new empty directory for each test. */
  readonly dir: string;
  enroll(...args: string[]): Promise<ProcessResult>;
  /** A trust token for a restricted certificate with no projects. */
  token(): Promise<string>;
  /** The client certificate and key of the cluster `prod`. */
  pair(): Promise<Identity>;
  modeOf(file: string): Promise<number>;
};

/** Call inside a `describe` block. */
export function useEnrollFixture(target: Extract<Target, { real: boolean }>): EnrollFixture {
  let cluster: TestCluster;
  let dir = '';
  beforeAll(async () => {
    cluster = await target.start();
  });
  afterAll(() => cluster?.close());
  beforeEach(async () => {
    dir = await mkdtemp(join(tmpdir(), 'rollcall-enroll-'));
  });
  afterEach(() => rm(dir, { recursive: true, force: true }));
  return {
    get cluster() {
      return cluster;
    },
    get dir() {
      return dir;
    },
    enroll: (...args) => runProxy({ cwd: dir, args: ['enroll', ...args] }),
    token: () => cluster.printTrustToken('rollcall', []),
    pair: async () => ({
      certPem: await readFile(join(dir, 'prod.crt'), 'utf8'),
      keyPem: await readFile(join(dir, 'prod.key'), 'utf8'),
    }),
    modeOf: async (file) => (await stat(join(dir, file))).mode & 0o777,
  };
}

export const prodAt = async (proxyUrl: string): Promise<ClusterResponse> =>
  ClusterResponse.parse((await getJson(`${proxyUrl}/api/clusters/prod`)).body);
