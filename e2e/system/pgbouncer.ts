/** Runs a private PgBouncer from Debian's package on the loopback address. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pollFor } from '../clusters/poll-for.ts';
import { freePort } from '../proxy-process.ts';
import { PASSWORD, type TestDatabase, ownerOf } from './postgres-server.ts';

const PROGRAM = '/usr/sbin/pgbouncer';

export const whyNoPgBouncer = (): string | undefined =>
  existsSync(PROGRAM) ? undefined : 'PgBouncer is not installed';

export async function startPgBouncer(
  { port: serverPort, database, user }: TestDatabase,
  settings: Readonly<Record<string, string>>,
): Promise<{ port: number; close(): Promise<void> }> {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-pgbouncer-'));
  await chmod(dir, 0o755);
  const port = await freePort();
  const all = {
    listen_addr: '127.0.0.1',
    listen_port: port,
    unix_socket_dir: '',
    auth_type: 'scram-sha-256',
    auth_file: 'users.txt',
    ...settings,
  };
  const lines = [
    '[databases]',
    `${database} = host=127.0.0.1 port=${serverPort}`,
    '[pgbouncer]',
    ...Object.entries(all).map(([name, value]) => `${name} = ${value}`),
  ];
  await writeFile(join(dir, 'users.txt'), `"${user}" "${PASSWORD}"\n`);
  await writeFile(join(dir, 'pgbouncer.ini'), `${lines.join('\n')}\n`);
  const child = spawn(PROGRAM, ['pgbouncer.ini'], { ...(await ownerOf()), cwd: dir });
  const ended = once(child, 'close');
  let log = '';
  child.stderr.on('data', (bytes: Buffer) => (log += bytes.toString()));
  await pollFor(async () => {
    if (child.exitCode !== null) throw new Error(`PgBouncer exited: ${log}`);
    return log.includes('process up') || undefined;
  }, 'PgBouncer did not start');
  return {
    port,
    async close() {
      child.kill('SIGKILL');
      await ended;
      await rm(dir, { recursive: true, force: true });
    },
  };
}
