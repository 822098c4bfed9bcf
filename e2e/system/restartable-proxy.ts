/** A proxy that can be stopped, killed and restarted with the same data directory and address. */

import { join } from 'node:path';
import { ClusterResponse } from '#core/wire/api.ts';
import { type ProxyProcess, startProxy } from '../proxy-process.ts';
import { getJson } from './http.ts';

export type RestartableProxy = {
  readonly url: string;
  stop(): Promise<unknown>;
  kill(): Promise<unknown>;
  start(): Promise<unknown>;
  /** Requests a path below `/api/clusters/KEY`. Throws unless the status is 200. */
  ask(rest?: string): Promise<unknown>;
  cluster(): Promise<ClusterResponse>;
  freeze(): void;
  thaw(): void;
  /** The combined output of all its processes. */
  output(): string;
};

export type RestartableProxyOptions = {
  /** The cluster's key in the configuration. */
  key: string;
  cwd: string;
  /** Defaults to `data` in `cwd`. */
  dataDir?: string;
  env?: Readonly<Record<string, string>>;
};

export async function startRestartableProxy({
  key,
  cwd,
  dataDir = join(cwd, 'data'),
  env = {},
}: RestartableProxyOptions): Promise<RestartableProxy> {
  const settings = { ...env, ROLLCALL_DATA: dataDir };
  let current: ProxyProcess = await startProxy({ cwd, env: settings });
  const { url } = current;
  const past: string[] = [];
  const end = async (how: 'stop' | 'kill'): Promise<void> => {
    const { stdout, stderr } = await current[how]();
    past.push(stdout + stderr);
  };
  const ask = async (rest = ''): Promise<unknown> => {
    const path = `/api/clusters/${encodeURIComponent(key)}${rest}`;
    const { status, body } = await getJson(url + path);
    if (status !== 200) throw new Error(`${path}: HTTP ${status} ${JSON.stringify(body)}`);
    return body;
  };
  const cluster = async (): Promise<ClusterResponse> => ClusterResponse.parse(await ask());
  return {
    url,
    ask,
    cluster,
    stop: () => end('stop'),
    kill: () => end('kill'),
    async start() {
      current = await startProxy({ cwd, env: { ...settings, ROLLCALL_LISTEN: new URL(url).host } });
    },
    freeze: () => current.freeze(),
    thaw: () => current.thaw(),
    output: () => [...past, current.output()].join(''),
  };
}
