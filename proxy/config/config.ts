import type { X509Certificate } from 'node:crypto';
import type { Account } from '../auth/account.ts';
import type { AlertSettings } from '../features/alerts/alerts.ts';
import type { SessionLimits } from '../auth/session.ts';
import type { OidcSettings } from '../auth/oidc/settings.ts';
import type { VouchingSettings } from '../auth/trusted-header.ts';
import type { PostgresPlace } from '../history/place.ts';
import type { Retention } from '../history/store.ts';
import type { Spot } from './problems.ts';

/** How much the log says; pino's own names. */
export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** A client certificate and its key. Holds key material: never log it whole. */
export type ClientPair = { clientCertPem: string; clientKeyPem: string; clientCertNotAfterMs: number };

/** One cluster, with everything that is needed to talk to it. Holds key material: never log it whole. */
export type ClusterConfig = ClientPair & {
  /** The id of the cluster in URLs, in the API and in the store: of the settings, or made from its name. */
  key: string;
  name: string;
  /** Which of the two it was given in; `demo`: in neither, it is simulated. */
  from: 'file' | 'environment' | 'demo';
  /** Origins in the order given, without duplicates: `https://host:port`, no trailing slash. */
  endpoints: string[];
  /** Where members are asked themselves, by name; those not in it at their address in the member list, or where they are found. */
  members?: Record<string, string>;
  /** By which many clusters are grouped and found, such as `site: vienna`. */
  labels?: Record<string, string>;
  /** SHA-256 of the server's certificate (DER): 64 lower-case hexadecimal digits. */
  serverFingerprint: string;
  /** What the settings pin, where the cluster has another certificate since. */
  settingsFingerprint?: string;
  /** Who may vouch for another certificate: an authority, for one name alone. */
  authority?: { caPem: string; name: string };
  /**
   * Whom Rollcall acts as when an operator has the cluster do something, and for nothing else; none: it only reads. `withoutLogIn`:
   * also for those who need not log in.
   */
  actions?: ClientPair & { withoutLogIn: boolean };
  /** `null` when only the fingerprint of the server's certificate was configured. */
  serverCertNotAfterMs: number | null;
  /** Absolute; null: it came from no files. */
  files: ClusterFiles | null;
};

/** Where the certificates and the key of a cluster were read from; `serverCert` null: only its fingerprint was given. */
export type ClusterFiles = { clientCert: string; clientKey: string; serverCert: string | null };

/** Where to serve. `port` 0 lets the system choose one; an IPv6 host stands without brackets. */
export type ListenAddress = { host: string; port: number };

/** A certificate that can be presented, and its key. Holds key material: never log it whole. */
export type TlsPair = {
  /** The certificate, and those of its issuers after it. */
  certPem: string;
  keyPem: string;
  certificate: X509Certificate;
  notAfterMs: number;
  /** The host names that it is for, in lower case, without wildcards. */
  names: string[];
};

/** The two files as they were written, and where; they are read again when they change. */
export type WrittenTls = {
  cert: string;
  key: string;
  /** Relative paths start here. */
  directory: string;
  spot(field: 'cert' | 'key'): Spot;
};

/** What `tls` says; `pair` is what the files held at the start. */
export type TlsConfig = { written: WrittenTls; pair: TlsPair };
/** Who may log in. */
export type AccessConfig = {
  sessions: SessionLimits;
  accounts: Account[];
  /** By a provider; null: not so. Holds a secret: never log it whole. */
  oidc: OidcSettings | null;
  /** By a header of a reverse proxy's; null: not so. */
  header: VouchingSettings | null;
};

/** What the proxy runs on; made by `parseConfig`, immutable afterwards. */
export type Config = {
  listen: ListenAddress;
  /** The names by which browsers may ask for it, in lower case; addresses and `localhost` go without saying. */
  hosts: string[];
  /** The certificate that is presented to browsers; null: plain HTTP is served. */
  tls: TlsConfig | null;
  /** Where browsers find it: an origin, and the path below which, where there is one. Null: it was not said. */
  publicUrl: string | null;
  /** Whose `X-Forwarded-*` is believed: addresses, and nets as CIDR. */
  trustedProxies: string[];
  /** Null: whoever reaches it may do everything. */
  access: AccessConfig | null;
  /** Who is told when something is wrong; null: nobody. Holds secrets: never log it whole. */
  alerts: AlertSettings;
  /** The operator asked to serve beyond the loopback address although there is no login. */
  insecureListen: boolean;
  /** Absolute; the directory for everything that the proxy writes. It need not exist yet. */
  dataDir: string;
  /** The database that has the history; null: it is in a file there. Holds a password: never log it whole. */
  store: PostgresPlace | null;
  logLevel: LogLevel;
  rollCallIntervalMs: number;
  probeIntervalMs: number;
  /** How long the past is kept, and how big it may become. */
  history: { retention: Retention };
  /** Empty: no cluster is configured, run the demo. */
  clusters: ClusterConfig[];
  /** The settings file, absolute; null: there is none. */
  file: string | null;
  /** Where the settings came from, for the log: a file's path, `environment`, `defaults`, or a list of these. */
  source: string;
};
