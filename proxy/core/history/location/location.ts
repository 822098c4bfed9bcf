import { statSync } from 'node:fs';
import { join } from 'node:path';

export type StoreLocation = string | PostgresLocation;

/**
 * PostgreSQL connection settings. Never log the whole object, because it contains a password and possibly a
 * private key.
 */
export type PostgresLocation = {
  /** Tried in order. */
  servers: readonly PostgresServer[];
  target: (typeof SESSION_TARGETS)[number];
  /** Applies to each server. */
  connectTimeoutMs: number;
  database: string;
  user: string;
  /** Null if no password is needed or it is in PGPASSWORD. */
  password: string | null;
  /** Null for an unencrypted connection. */
  tls: PostgresTls | null;
  /** True if the URL is from `DATABASE_URL`, which may have been set for another program. */
  isFromEnvironment: boolean;
};

/** `host` is a host name, an IP address or a Unix socket directory. */
export type PostgresServer = { host: string; port: number };

/** The values of libpq's `target_session_attrs`. */
export const SESSION_TARGETS = [
  'any',
  'read-write',
  'read-only',
  'primary',
  'standby',
  'prefer-standby',
] as const;
export const SSL_MODES = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'] as const;

export type PostgresTls = {
  mode: Exclude<(typeof SSL_MODES)[number], 'disable'>;
  /** `system` selects the CAs of the operating system. */
  ca: { pem: string } | 'system' | null;
  certPem: string | null;
  keyPem: string | null;
};

export const isSocket = ({ host }: PostgresServer): boolean => host.startsWith('/');

export const formatServer = ({ host, port }: PostgresServer): string =>
  `${host.includes(':') ? `[${host}]` : host}:${port}`;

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
  const { servers, database, user } = location;
  const [first] = servers;
  if (servers.length === 1 && first !== undefined && isSocket(first))
    return `postgres://${user}@localhost:${first.port}/${database}?host=${first.host}`;
  const hosts = servers.map((server) => formatServer(server).replaceAll('/', '%2F'));
  return `postgres://${user}@${hosts.join()}/${database}`;
}

/** While this file is open, SQLite also creates `-wal` and `-shm` files next to it. */
export const historyFile = (dataDir: string): string => join(dataDir, 'rollcall.db');

/** Total size of the database file and its `-wal` and `-shm` files. Missing files count as 0. */
export const bytesOnDisk = (path: string): number =>
  [path, `${path}-wal`, `${path}-shm`]
    .map((each) => statSync(each, { throwIfNoEntry: false })?.size ?? 0)
    .reduce((sum, size) => sum + size, 0);
