import { statSync } from 'node:fs';
import { join } from 'node:path';

export type StoreLocation = string | PostgresLocation;

/**
 * PostgreSQL connection settings. Never log the whole object, because it contains a password and possibly a
 * private key.
 */
export type PostgresLocation = {
  /** A host name, an IP address or a Unix socket directory. */
  host: string;
  port: number;
  database: string;
  user: string;
  /** Null if no password is needed or it is in PGPASSWORD. */
  password: string | null;
  /** Null for an unencrypted connection. */
  tls: PostgresTls | null;
};

export type PostgresTls = {
  check: 'name' | 'authority' | 'nothing';
  caPem: string | null;
  certPem: string | null;
  keyPem: string | null;
};

export const configuredLocation = ({
  store,
  dataDir,
}: {
  store: PostgresLocation | null;
  dataDir: string;
}): StoreLocation => store ?? historyFile(dataDir);

/** Formats the location for display, without the password. */
export function formatLocation(location: StoreLocation): string {
  if (typeof location === 'string') return location;
  const { host, port, database, user } = location;
  const isSocket = host.startsWith('/');
  const server = isSocket ? 'localhost' : host.includes(':') ? `[${host}]` : host;
  return `postgres://${user}@${server}:${port}/${database}${isSocket ? `?host=${host}` : ''}`;
}

/** While this file is open, SQLite also creates `-wal` and `-shm` files next to it. */
export const historyFile = (dataDir: string): string => join(dataDir, 'rollcall.db');

/** Total size of the database file and its `-wal` and `-shm` files. Missing files count as 0. */
export const bytesOnDisk = (path: string): number =>
  [path, `${path}-wal`, `${path}-shm`]
    .map((each) => statSync(each, { throwIfNoEntry: false })?.size ?? 0)
    .reduce((sum, size) => sum + size, 0);
