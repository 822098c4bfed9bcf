import type { X509Certificate } from 'node:crypto';
import type { Account } from '../auth/account.ts';
import type { SessionLimits } from '../auth/session.ts';
import type { OidcSettings } from '../auth/oidc/settings.ts';
import type { HeaderAuthConfig } from '../auth/trusted-header.ts';
import type { WatchRules } from '../domain/instances/instance-watch.ts';
import type { SensedCode } from '../domain/problems/sensed.ts';
import type { PostgresLocation } from '../history/location/location.ts';
import type { Retention } from '../history/store.ts';
import type { Thresholds } from '../wire/thresholds.ts';
import type { Level } from '../wire/verdict.ts';
import type { ConfigLocation } from './problems.ts';

/** The log levels of pino. */
export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** Contains a private key. Never log this object. */
export type ClientPair = { clientCertPem: string; clientKeyPem: string; clientCertNotAfterMs: number };

/** A URL that must return 2xx before a member is evacuated. Contains secrets. Never log this object. */
export type MaintenanceCheck = Pick<AlertChannel, 'name' | 'url' | 'login' | 'token' | 'caPem'> & {
  timeoutMs: number;
  /** Set if the check also runs outside maintenance. */
  intervalMs?: number;
  /** Omitted if the check concerns the whole cluster. */
  member?: string;
};

/** Overrides the detection of the member or instance that hosts Rollcall. */
export type RunsOn =
  | { kind: 'none' }
  | { kind: 'member'; name: string }
  | { kind: 'instance'; project: string; name: string };

/**
 * Options that change how a cluster is assessed and shown. They apply without reconnecting. Contains secrets,
 * so never log this object.
 */
export type MonitoringConfig = {
  watch?: WatchRules;
  /** The `user.*` keys of instances whose values Rollcall may keep and show. */
  visibleUserKeys?: string[];
  thresholds?: Thresholds;
  /** Used fractions, from 0 to 1. */
  instanceMemoryThreshold?: number;
  instanceDiskThreshold?: number;
  /** The kinds of problem that are turned off. */
  ignore?: SensedCode[];
  uiUrl?: string;
  runsOn?: RunsOn;
  allowWriteAccess?: true;
  /** Whether `cluster.healing_threshold` is set, for servers on which Rollcall cannot read it. */
  healing?: boolean;
  maintenanceChecks?: MaintenanceCheck[];
  /** How long a run waits for a condition that normally clears by itself. */
  maintenanceWaitMs?: number;
};

/** Contains private keys. Never log this object. */
export type ClusterConfig = ClientPair & {
  /**
   * The cluster ID in URLs, the API and the store. It is the configured `id`, or is derived from the name.
   */
  key: string;
  name: string;
  from: 'file' | 'environment' | 'demo';
  /** Unique origins in configured order, as `https://host:port` without a trailing slash. */
  endpoints: string[];
  /**
   * The address to probe for each member, by name. Other members are probed at their listed or discovered
   * address.
   */
  members?: Record<string, string>;
  /** Used to group and filter clusters, for example `site: vienna`. */
  labels?: Record<string, string>;
  /** The SHA-256 hash of the server certificate (DER), as 64 lowercase hex digits. */
  serverFingerprint: string;
  /** The fingerprint in the configuration. Set only if the cluster has since changed its certificate. */
  settingsFingerprint?: string;
  /** A CA that is trusted to issue a new server certificate, but only for this name. */
  authority?: { caPem: string; name: string };
  /**
   * The client certificate that is used only for actions. Without it, the cluster is read-only.
   * `withoutLogIn` allows actions even when login is disabled.
   */
  actions?: ClientPair & { withoutLogIn: boolean };
  /** A certificate of type `metrics`, used only to read instance usage. */
  metrics?: ClientPair;
  monitoring?: MonitoringConfig;
  /** Null if only the fingerprint of the server certificate is configured. */
  serverCertNotAfterMs: number | null;
  /** Null if the certificates were not read from files. */
  files: ClusterFiles | null;
};

/** Absolute paths. `serverCert` is null if only a fingerprint is configured. */
export type ClusterFiles = {
  clientCert: string;
  clientKey: string;
  serverCert: string | null;
  metrics?: { clientCert: string; clientKey: string };
};

/** Port 0 selects any free port. An IPv6 host has no brackets. */
export type ListenAddress = { host: string; port: number };

/** The server certificate and its private key. Never log this object. */
export type TlsPair = {
  /** The certificate, followed by its issuer chain. */
  certPem: string;
  keyPem: string;
  certificate: X509Certificate;
  notAfterMs: number;
  /** The host names in the certificate, in lowercase and excluding wildcards. */
  names: string[];
};

/**
 * The configured certificate and key paths, which can be relative to `directory`. The files are reloaded when
 * they change.
 */
export type TlsPaths = {
  cert: string;
  key: string;
  directory: string;
  spot(field: 'cert' | 'key'): ConfigLocation;
};

/** `pair` is the content of the files at startup. */
export type TlsConfig = { written: TlsPaths; pair: TlsPair };

export type AccessConfig = {
  sessions: SessionLimits;
  accounts: Account[];
  /** Null disables OIDC. Contains the client secret, so never log it. */
  oidc: OidcSettings | null;
  /** Null disables trusted header authentication. */
  header: HeaderAuthConfig | null;
};

export const CHANNEL_TYPES = [
  'email',
  'slack',
  'mattermost',
  'discord',
  'teams',
  'telegram',
  'ntfy',
  'pagerduty',
  'alertmanager',
  'webhook',
] as const;

/** The types that send `token` as a bearer token. */
export const BEARER_TYPES: readonly AlertChannel['type'][] = ['ntfy', 'alertmanager', 'webhook'];

/** The kinds of message that a webhook receives only if it lists them in `extraKinds`. */
export const EXTRA_KINDS = ['updated', 'flapping', 'acknowledged', 'reminder', 'maintenance'] as const;

/** Contains secrets. Never log this object. */
export type AlertChannel = {
  name: string;
  type: (typeof CHANNEL_TYPES)[number];
  /** Has no user or password, but its path and query can be secrets. */
  url: string;
  /** For SMTP or HTTP basic authentication. */
  login: { user: string; password: string } | null;
  /** PagerDuty's integration key, Telegram's bot token, or a bearer token. */
  token: string | null;
  /** The CA certificates to trust instead of the default ones. */
  caPem: string | null;
  /** Email addresses, or one Telegram chat. Empty for other types. */
  to: readonly string[];
  /** Null unless the type is email. */
  from: { name: string; address: string } | null;
  /** The ID of a topic in a Telegram group. Null for the general topic and for other types. */
  topic: number | null;
  /** The key used to sign webhook requests. If null, requests are not signed. */
  secret: string | null;
  /** Empty unless the type is webhook. */
  extraKinds: readonly (typeof EXTRA_KINDS)[number][];
  /** `levels`, `clusters`, `members` and `projects` filter the alerts. A null filter matches all alerts. */
  levels: readonly Level[] | null;
  clusters: readonly string[] | null;
  members: readonly string[] | null;
  projects: readonly string[] | null;
};

export type AlertSettings = {
  channels: readonly AlertChannel[];
  /** How long a problem must last before its alert fires, and how long it must be absent before the alert resolves. */
  afterMs: number;
  /** The interval between reminders of an unacknowledged incident. Null disables reminders. */
  remindMs: number | null;
  /** A heartbeat URL, requested once a minute while all channels are working. Null disables the heartbeat. */
  aliveUrl: string | null;
};

/** The validated configuration. `parseConfig` creates it, and it is never modified. */
export type Config = {
  listen: ListenAddress;
  /** Allowed host names, in lowercase. IP addresses and `localhost` are always allowed. */
  hosts: string[];
  /** If null, Rollcall serves plain HTTP. */
  tls: TlsConfig | null;
  /** The external URL: an origin and an optional base path. Null if not configured. */
  publicUrl: string | null;
  /** IP addresses and CIDR ranges whose `X-Forwarded-*` headers are trusted. */
  trustedProxies: string[];
  /** Null disables login, which gives every client full access. */
  access: AccessConfig | null;
  /** Contains secrets, so never log it. */
  alerts: AlertSettings;
  /** The time zone of times in notifications and reports. `Intl` accepts it. */
  timeZone: string;
  /** Allows listening on a non-loopback address without login. */
  insecureListen: boolean;
  /** The absolute path of the directory for all files that Rollcall writes. It might not exist yet. */
  dataDir: string;
  /**
   * The PostgreSQL database for the history, or null to use a SQLite file in `dataDir`. Contains a password,
   * so never log it.
   */
  store: PostgresLocation | null;
  logLevel: LogLevel;
  rollCallIntervalMs: number;
  probeIntervalMs: number;
  history: { retention: Retention };
  /** If the list is empty, Rollcall starts in demo mode. */
  clusters: ClusterConfig[];
  /** The absolute path of the configuration file, or null if there is none. */
  file: string | null;
  /**
   * The origin of the configuration, for the log: a file path, `environment`, `defaults`, or a list of these.
   */
  source: string;
};
