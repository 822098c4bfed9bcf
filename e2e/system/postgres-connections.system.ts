// Compares how Rollcall and psql connect with the same URL, and tests read-only servers and PgBouncer.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { systemFiles } from '../../proxy/config/files.ts';
import { ConfigDiagnostics } from '../../proxy/config/problems.ts';
import { readPostgresUrl } from '../../proxy/config/store.ts';
import type { PostgresLocation } from '../../proxy/history/location/location.ts';
import { openPostgres } from '../../proxy/history/postgres.ts';
import { inspectConnection } from '../../proxy/history/upkeep/postgres-inspect.ts';
import { connectClient } from '../../proxy/history/sql/postgres-connect.ts';
import { POLLING_LEASE } from '../../proxy/history/sql/postgres-peers.ts';
import { DAY_0, batch, change } from '../../proxy/history/testing/batches.ts';
import { type Scratch, makeScratch } from '../../proxy/history/testing/scratch.ts';
import { valueOf } from '../../proxy/history/testing/store-suite.ts';
import { openPeerDatabase } from '../../proxy/peers/database.ts';
import { eventually } from '../contract/eventually.ts';
import { startRelay } from '../fixtures/relay.ts';
import { freePort } from '../proxy-process.ts';
import { startPgBouncer, whyNoPgBouncer } from './pgbouncer.ts';
import { PASSWORD, type PostgresServer, startPostgres, whyNoPostgres } from './postgres-server.ts';

const OUTCOME = `select inet_server_port() || ' ' || ssl as outcome from pg_stat_ssl where pid = pg_backend_pid()`;
const HBA = `
  hostnossl tls_only all all reject
  hostssl plain_only all all reject
  host all,replication all all scram-sha-256
`;

describe.skipIf(whyNoPostgres() !== undefined)('PostgreSQL connections', () => {
  let primary: PostgresServer;
  /** Has no TLS. */
  let standby: PostgresServer;
  let scratch: Scratch;
  beforeAll(async () => {
    scratch = await makeScratch();
    primary = await startPostgres({ hba: HBA });
    for (const name of ['tls_only', 'plain_only'])
      await primary.query({ database: 'postgres' }, `create database ${name}`);
    standby = await startPostgres({ standbyOf: primary, hasTls: false });
    await writeFile(scratch.path('right.pem'), primary.authority);
    await writeFile(scratch.path('wrong.pem'), standby.authority);
  });
  afterAll(async () => {
    await Promise.all([standby?.close(), primary?.close(), scratch?.dispose()]);
  });

  const urlOf = (rest: string, password = PASSWORD): string => `postgres://rollcall:${password}@${rest}`;
  const locationOf = (url: string): PostgresLocation => {
    const findings = new ConfigDiagnostics();
    const path = { path: url, directory: '/', spot: { where: 'test', key: 'url' } };
    const location = readPostgresUrl(path, systemFiles, findings);
    if (location === null) throw new Error(JSON.stringify(findings.problems));
    return location;
  };
  /** The port of the chosen server and whether TLS is used, or `rejected`. */
  const withRollcall = async (url: string, writes = false): Promise<string> => {
    const connected = await connectClient(locationOf(url), { writes, queryTimeoutMs: 0 }).catch(String);
    if (typeof connected === 'string') {
      expect(connected).not.toContain(PASSWORD);
      return 'rejected';
    }
    const { rows } = await connected.client.query(OUTCOME);
    await connected.client.end();
    return rows[0].outcome;
  };
  const withPsql = (url: string): Promise<string> =>
    promisify(execFile)('psql', ['-XAtwc', OUTCOME, url], {
      env: { PATH: process.env['PATH'], HOME: scratch.path('home') },
    }).then(
      ({ stdout }) => stdout.trim(),
      () => 'rejected',
    );
  const expectLikePsql = async (urls: readonly string[]): Promise<Set<string>> => {
    const outcomes = new Set<string>();
    for (const url of urls) {
      const expected = await withPsql(url);
      expect.soft(await withRollcall(url), url).toBe(expected);
      outcomes.add(expected);
    }
    return outcomes;
  };

  it.each(['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'])(
    'treats sslmode=%s like psql',
    async (mode) => {
      const databases = [
        `localhost:${primary.port}/postgres`,
        // The certificate does not name this address.
        `127.0.0.1:${primary.port}/postgres`,
        `localhost:${primary.port}/tls_only`,
        `localhost:${primary.port}/plain_only`,
        `localhost:${standby.port}/postgres`,
      ];
      const cas = ['', ...['right.pem', 'wrong.pem'].map((name) => `&sslrootcert=${scratch.path(name)}`)];
      const urls = databases.flatMap((database) =>
        cas.map((ca) => urlOf(`${database}?sslmode=${mode}${ca}`)),
      );
      expect((await expectLikePsql(urls)).size).toBeGreaterThan(1);
    },
  );

  it('treats a local URL without sslmode like psql', async () => {
    const urls = [primary, standby].map(({ port }) => urlOf(`localhost:${port}/postgres`));
    expect(await expectLikePsql(urls)).toEqual(new Set([`${primary.port} true`, `${standby.port} false`]));
  });

  it('rejects a private CA with sslrootcert=system', async () => {
    const location = locationOf(urlOf(`localhost:${primary.port}/postgres?sslrootcert=system`));
    expect(await inspectConnection(location)).toMatchObject({
      error: { message: expect.stringContaining('unknown CA') },
    });
  });

  it('chooses among several hosts like psql', async () => {
    const [writable, readOnly, closed] = [primary.port, standby.port, await freePort()];
    const lists = [[closed, readOnly, writable], [writable, readOnly], [writable], [readOnly]];
    const targets = ['any', 'read-write', 'read-only', 'primary', 'standby', 'prefer-standby'];
    const urls = lists.flatMap((ports) =>
      targets.map((target) =>
        urlOf(`${ports.map((port) => `127.0.0.1:${port}`).join()}/postgres?target_session_attrs=${target}`),
      ),
    );
    const others = [
      urlOf(`/postgres?host=::1,localhost&port=${closed},${writable}`),
      urlOf(`[::1]:${closed},localhost:${writable}/postgres`),
      urlOf(`localhost:${writable},localhost:${readOnly}/postgres`, 'wrong'),
    ];
    expect((await expectLikePsql([...urls, ...others])).size).toBe(3);
  });

  it('skips a standby and a host that does not respond when it needs to write', async () => {
    const silent = await startRelay(`http://127.0.0.1:${primary.port}`);
    silent.cut();
    const hosts = `${new URL(silent.url).host},127.0.0.1:${standby.port},127.0.0.1:${primary.port}`;
    expect(await withRollcall(urlOf(`${hosts}/postgres?connect_timeout=2`), true)).toBe(
      `${primary.port} true`,
    );
    await silent.close();
  });

  it('leaves a server that becomes read-only without closing its connections', async () => {
    const [first, second] = [await startPostgres(), await startPostgres()];
    const { database } = await first.makeDatabase();
    await second.makeDatabase();
    const location = locationOf(urlOf(`127.0.0.1:${first.port},127.0.0.1:${second.port}/${database}`));
    const [store, peers] = [openPostgres(location), openPeerDatabase(location, () => {})];
    try {
      expect(valueOf(await peers.acquire(POLLING_LEASE, 'first', true))).toBe('us');
      valueOf(await store.write(batch(1, DAY_0, { changes: [change(1, DAY_0)] })));
      expect(valueOf(await store.lastChangeId())).toBe(1);
      await first.query({ database }, 'alter system set default_transaction_read_only = on');
      await first.query({ database }, 'select pg_reload_conf()');
      // The second server has no lease and no history.
      await eventually(async () => expect(valueOf(await peers.renew('first', [POLLING_LEASE]))).toEqual([]));
      expect(valueOf(await store.lastChangeId())).toBe(0);
      await eventually(async () =>
        expect(await first.query({ database }, 'select from rollcall.leases where until > now()')).toEqual(
          [],
        ),
      );
    } finally {
      await Promise.all([store.close(), peers.close()]);
      await Promise.all([first.close(), second.close()]);
    }
  });

  it.skipIf(whyNoPgBouncer() !== undefined).each([
    [{ pool_mode: 'session' }, false],
    [{ pool_mode: 'transaction' }, true],
    [{ pool_mode: 'transaction', default_pool_size: '1' }, true],
    [{ pool_mode: 'transaction', server_round_robin: '1', min_pool_size: '2' }, true],
    [{ pool_mode: 'statement' }, true],
  ])('detects whether PgBouncer with %j shares sessions', async (settings, sharesSessions) => {
    const place = await primary.makeDatabase();
    const pooler = await startPgBouncer(place, settings);
    const location = locationOf(urlOf(`127.0.0.1:${pooler.port}/${place.database}`));
    // Concurrent checks make the pooler open several server connections.
    const results = await Promise.all([1, 2, 3].map(() => inspectConnection(location)));
    results.push(await inspectConnection(location));
    await pooler.close();
    for (const result of results) expect(result).toMatchObject({ value: { sharesSessions } });
  });
});
