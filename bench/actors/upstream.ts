import { join } from 'node:path';
import type { Scope } from '../harness/scope.ts';
import { startActor } from './actor.ts';

export type Upstream = {
  endpoints: readonly string[];
  /** Paths of the PEM files. The client certificate is read-only. */
  clientCert: string;
  clientKey: string;
  serverCert: string;
  /** The URL of the simulator's control API. */
  controlUrl: string;
  cpuSeconds(): number;
};

const SIM = join(import.meta.dirname, '../../proxy/sim/main.ts');
const MEMBER = /^https:\/\/127\.0\.0\.1:\d+$/gm;

/**
 * `instances` is the cluster-wide total. If it is omitted, the client certificate has no access to instances.
 */
export async function startSimulated(scope: Scope, members: number, instances?: number): Promise<Upstream> {
  const dir = await scope.directory();
  const sim = scope.own(
    await startActor({
      command: process.execPath,
      args: [
        ...[SIM, '--members', String(members), '--cert-dir', dir],
        ...(instances === undefined ? [] : ['--instances', String(instances)]),
      ],
      cores: 'load',
      ready: /^control (\S+)\/control\nLXD_ENDPOINTS=/m,
    }),
  );
  const identity = instances === undefined ? 'restricted' : 'viewer';
  return {
    endpoints: sim.readyMatch.input.match(MEMBER)?.slice(0, 3) ?? [],
    controlUrl: `${sim.readyMatch[1]}/control`,
    cpuSeconds: sim.cpuSeconds,
    clientCert: join(dir, `${identity}.crt`),
    clientKey: join(dir, `${identity}.key`),
    serverCert: join(dir, 'cluster.crt'),
  };
}
