import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Address, formatAddress } from '#core/lxd/address.ts';
import { makeDaemon, type Daemon } from './daemon.ts';
import { OFFLINE_ENVIRONMENT } from './offline.ts';
import { pollFor } from './poll-for.ts';
import { run, type Software } from './software.ts';

/** A daemon, its directory and its admin commands. */
export type Member = {
  name: string;
  readonly dir: string;
  readonly daemon: Daemon;
  /** `host:port`, `[::1]:port` */
  readonly address: string;
  /** Runs `lxc ARGS` or `incus ARGS` over the Unix socket, with `input` on standard input. */
  client(args: readonly string[], input?: string): Promise<string>;
  /** Bootstraps or joins a cluster. */
  init(preseed: string): Promise<void>;
  /** Runs `lxd shutdown` or `incusd shutdown`, and waits for the daemon to exit. */
  shutdown(): Promise<void>;
};

export type MemberOptions = Address & { name: string; dir: string };

/** Creates the directory and starts a standalone daemon. */
export function startMember(software: Software, { name, dir, host, port }: MemberOptions): Member {
  mkdirSync(dir, { recursive: true });
  const env = {
    ...process.env,
    ...OFFLINE_ENVIRONMENT,
    [software.dirVariable]: dir,
    [software.clientDirVariable]: `${dir}.client`,
  };
  const daemon = makeDaemon({
    command: [...software.daemon, '--logfile', `${dir}.log`, '--group', 'root'],
    env,
    outputFile: `${dir}.out`,
    host,
    port,
  });
  daemon.start();
  return {
    name,
    dir,
    daemon,
    address: formatAddress({ host, port }),
    client: (args, input) => run([...software.client, ...args], env, input === undefined ? {} : { input }),
    async shutdown() {
      await run([...software.daemon, 'shutdown'], env);
      await pollFor(
        async () => daemon.state === 'ended' || undefined,
        'has a member that does not shut down',
      );
    },
    init: async (preseed) => {
      await run([...software.daemon, 'waitready', '--timeout', '100'], env);
      await run(software.init, env, { input: preseed });
    },
  };
}

/** The file is written when the cluster is bootstrapped. */
export const clusterCertificateFile = (member: Member): string => join(member.dir, 'cluster.crt');
