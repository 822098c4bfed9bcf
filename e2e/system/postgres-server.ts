/**
 * Runs a private PostgreSQL server from Debian's package on the loopback address. The system's server is not
 * touched.
 */

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { chmod, chown, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Client } from 'pg';
import { makePair } from '#core/config/testing/certificates.ts';
import type { PostgresLocation } from '#core/history/location/location.ts';
import { pollFor } from '../clusters/poll-for.ts';
import { freePort } from '../proxy-process.ts';

const run = promisify(execFile);

export const PASSWORD = 'the-password-of-the-database';
const PACKAGES = '/usr/lib/postgresql';
const DAY_MS = 86_400_000;

export type TestDatabase = PostgresLocation & { port: number };

export type PostgresServer = {
  readonly port: number;
  /** Creates an empty database. The default name is unique. */
  makeDatabase(name?: string): Promise<TestDatabase>;
  /** The CA certificate (PEM) for the server's `localhost` certificate. */
  readonly authority: string;
  /** Runs SQL as the database owner. */
  query(place: { database: string }, sql: string): Promise<Record<string, unknown>[]>;
  /** Stops the server and closes all connections. */
  stop(): Promise<void>;
  /** Has no effect if the server is running. */
  start(): Promise<void>;
  /** Makes the next start a read-only standby. */
  demote(): Promise<void>;
  /** Stops the server and deletes its files. */
  close(): Promise<void>;
};

/** The reason to skip PostgreSQL tests, or undefined if it is available. */
export function whyNoPostgres(): string | undefined {
  return existsSync(PACKAGES) ? undefined : 'PostgreSQL is not installed';
}

type PostgresOptions = {
  /** Starts a streaming standby of this server. */
  standbyOf?: PostgresServer;
  hasTls?: boolean;
  /** Replaces `pg_hba.conf`. Unencrypted connections to the `postgres` database must stay allowed. */
  hba?: string;
};

export async function startPostgres({
  standbyOf,
  hasTls = true,
  hba,
}: PostgresOptions = {}): Promise<PostgresServer> {
  const version = Math.max(...readdirSync(PACKAGES).map(Number));
  const programs = join(PACKAGES, String(version), 'bin');
  const owner = await ownerOf();
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-postgres-'));
  const [data, password, cert, key] = ['data', 'password', 'server.crt', 'server.key'].map((name) =>
    join(dir, name),
  );
  if (data === undefined || password === undefined || cert === undefined || key === undefined)
    throw new Error('expected four paths');
  const pair = await makePair('localhost', new Date(), new Date(Date.now() + DAY_MS), ['localhost']);
  await mkdir(data);
  await writeFile(password, PASSWORD);
  await writeFile(cert, pair.cert);
  await writeFile(key, pair.key);
  for (const path of [dir, data, password, cert, key]) {
    await chmod(path, path === dir || path === data ? 0o700 : 0o600);
    if (owner !== undefined) await chown(path, owner.uid, owner.gid);
  }
  // A linguistic collation exposes code that relies on byte order.
  const sorting = version >= 15 ? ['--locale-provider=icu', '--icu-locale=en'] : [];
  const init = ['--username=rollcall', `--pwfile=${password}`, '--auth=scram-sha-256', '--encoding=UTF8'];
  const asOwner = { ...owner, cwd: dir, env: { PGPASSWORD: PASSWORD } };
  if (standbyOf === undefined) {
    const args = [`--pgdata=${data}`, ...init, ...sorting, '--locale=C.UTF-8', '--no-sync'];
    await run(join(programs, 'initdb'), args, asOwner);
  } else {
    const source = `--dbname=postgres://rollcall@127.0.0.1:${standbyOf.port}`;
    const args = [`--pgdata=${data}`, source, '--write-recovery-conf', '--checkpoint=fast', '--no-sync'];
    await run(join(programs, 'pg_basebackup'), args, asOwner);
  }
  if (hba !== undefined) await writeFile(join(data, 'pg_hba.conf'), hba);
  const port = await freePort();
  const place = {
    servers: [{ host: '127.0.0.1', port }],
    port,
    target: 'any' as const,
    connectTimeoutMs: 5000,
    user: 'rollcall',
    password: PASSWORD,
    tls: null,
    isFromEnvironment: false,
  };
  const query: PostgresServer['query'] = async ({ database }, sql) => {
    const client = new Client({ host: '127.0.0.1', port, database, user: place.user, password: PASSWORD });
    await client.connect();
    try {
      return (await client.query(sql)).rows;
    } finally {
      await client.end();
    }
  };

  let server: ChildProcess | undefined;
  const start = async (): Promise<void> => {
    if (server?.exitCode === null) return;
    const settings = {
      port,
      listen_addresses: '127.0.0.1',
      unix_socket_directories: dir,
      fsync: 'off',
      ssl: hasTls ? 'on' : 'off',
      ssl_cert_file: cert,
      ssl_key_file: key,
    };
    const args = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
    const started = spawn(join(programs, 'postgres'), ['-D', data, ...args], {
      ...owner,
      cwd: dir,
      stdio: 'ignore',
    });
    server = started;
    const orphaned = () => started.kill('SIGQUIT');
    process.once('exit', orphaned);
    started.once('close', () => process.off('exit', orphaned));
    await pollFor(async () => {
      if (started.exitCode !== null) throw new Error(`PostgreSQL ended with code ${started.exitCode}`);
      return query({ database: 'postgres' }, 'select 1').catch(() => undefined);
    }, 'PostgreSQL is not responding');
  };
  const stop = async (): Promise<void> => {
    if (server === undefined || server.exitCode !== null) return;
    const ended = once(server, 'close');
    // Fast shutdown: do not wait for clients.
    server.kill('SIGINT');
    await ended;
  };
  await start();

  let databases = 0;
  return {
    port,
    authority: pair.cert,
    demote: () => writeFile(join(data, 'standby.signal'), ''),
    async makeDatabase(database = `rollcall_${(databases += 1)}`) {
      await query({ database: 'postgres' }, `create database ${database}`);
      return { ...place, database };
    },
    query,
    stop,
    start,
    async close() {
      await stop();
      await rm(dir, { recursive: true, force: true });
    },
  };
}

/** PostgreSQL cannot run as root. Returns undefined to run as the current user. */
export async function ownerOf(): Promise<{ uid: number; gid: number } | undefined> {
  if (process.getuid?.() !== 0) return undefined;
  const [uid, gid] = await Promise.all(['-u', '-g'].map((what) => run('id', [what, 'postgres'])));
  return { uid: Number(uid?.stdout), gid: Number(gid?.stdout) };
}
