/** Schemas for `/api/settings`. They may name the location of a secret, but never contain one. */

import * as z from 'zod/mini';
import { Grant } from './grant.ts';
import { Recording } from './history-point.ts';

/**
 * What the server reported about the actions certificate at `checkedAtMs`. `permissions` is null unless the
 * certificate belongs to an identity. The grant, the permissions and the reason contain untrusted text.
 */
export const ActionsRights = z.discriminatedUnion('state', [
  z.object({
    state: z.literal('read'),
    checkedAtMs: z.number(),
    grant: Grant,
    permissions: z.nullable(
      z.array(z.object({ entitlement: z.string(), entityType: z.string(), url: z.string() })),
    ),
  }),
  z.object({ state: z.literal('unreadable'), checkedAtMs: z.number(), reason: z.string() }),
]);
export type ActionsRights = z.infer<typeof ActionsRights>;

export const ActionsSettings = z.object({
  fingerprint: z.string(),
  notAfterMs: z.nullable(z.number()),
  /** Whether actions are allowed while login is disabled. */
  withoutLogIn: z.boolean(),
  /** Null while Rollcall waits for the server's response. */
  rights: z.nullable(ActionsRights),
});
export type ActionsSettings = z.infer<typeof ActionsSettings>;

/**
 * The current connection settings of a cluster. `pin` is the SHA-256 fingerprint of the pinned certificate.
 * `grant` describes Rollcall's permissions and contains untrusted text. It is null if unknown, as are the
 * expiry times.
 */
export const ClusterSettings = z.object({
  key: z.string(),
  name: z.string(),
  from: z.enum(['file', 'environment', 'demo']),
  /** Null until the server reports it. */
  serverVersion: z.nullable(z.string()),
  product: z.nullable(z.enum(['lxd', 'incus'])),
  /** Set if the server supports read-only TLS identities. */
  hasIdentities: z.exactOptional(z.literal(true)),
  /**
   * The cluster URLs from the configuration. Rollcall also queries the other members that it discovers
   * through them.
   */
  endpoints: z.array(z.string()),
  pin: z.string(),
  grant: z.nullable(Grant),
  /** Set if the configuration accepts a certificate with write access. */
  allowWriteAccess: z.exactOptional(z.literal(true)),
  /** Set if a metrics certificate is configured. */
  metricsNotAfterMs: z.exactOptional(z.number()),
  metricsFingerprint: z.exactOptional(z.string()),
  /** Set if an actions certificate is configured. */
  actions: z.exactOptional(ActionsSettings),
  clientFingerprint: z.string(),
  clientNotAfterMs: z.nullable(z.number()),
  serverNotAfterMs: z.nullable(z.number()),
  recording: Recording,
});
export type ClusterSettings = z.infer<typeof ClusterSettings>;

export const LoginSettings = z.object({
  /** The number of password accounts per role. */
  accounts: z.object({ operator: z.number(), viewer: z.number() }),
  /** The single sign-on provider. Null if not configured. */
  provider: z.nullable(z.object({ host: z.string(), label: z.string() })),
  /**
   * Trusted header authentication: the header name and the trusted addresses or CIDR ranges. Null if not
   * configured.
   */
  header: z.nullable(z.object({ name: z.string(), from: z.array(z.string()) })),
  /** The idle timeout and maximum lifetime of a session. */
  sessions: z.object({ idleMs: z.number(), longestMs: z.number() }),
});
export type LoginSettings = z.infer<typeof LoginSettings>;

export const AccessSettings = z.object({
  /** Null if login is disabled, in which case every client has full access. */
  logIn: z.nullable(LoginSettings),
  /** The listen address, as `host:port`. */
  listen: z.string(),
  loopback: z.boolean(),
  /** The public origin. Null if not configured. */
  publicUrl: z.nullable(z.string()),
  /** Addresses and CIDR ranges whose `X-Forwarded-*` headers are trusted. */
  trustedProxies: z.array(z.string()),
  /** The certificate currently served to browsers. Null for plain HTTP. */
  tls: z.nullable(z.object({ fingerprint: z.string(), notAfterMs: z.number(), names: z.array(z.string()) })),
  /** Allowed host names. IP addresses and `localhost` are always allowed. */
  hosts: z.array(z.string()),
});
export type AccessSettings = z.infer<typeof AccessSettings>;

/** The settings of the history store. Whether recording works is reported separately for each cluster. */
const HistoryStoreSettings = z.object({
  store: z.enum(['sqlite', 'postgres', 'memory']),
  /** An absolute path, or the database URL without its password. Null for the in-memory store. */
  file: z.nullable(z.string()),
  /** The size of the database file and its two auxiliary files. Null if there is no file. */
  bytes: z.nullable(z.number()),
  /** The size that counts toward `maxBytes`, which excludes reusable space. Omitted if the store does not respond. */
  usedBytes: z.exactOptional(z.number()),
  /**
   * How long history is retained. `rawMs`, `minuteMs` and `quarterMs` apply to metrics at 10 s, 1 min and 15
   * min resolution.
   */
  retention: z.object({
    changesMs: z.number(),
    rawMs: z.number(),
    minuteMs: z.number(),
    quarterMs: z.number(),
    maxBytes: z.number(),
  }),
});
export type HistoryStoreSettings = z.infer<typeof HistoryStoreSettings>;

const ProgramSettings = z.object({
  version: z.string(),
  startedAtMs: z.number(),
  rollCallIntervalMs: z.number(),
  probeIntervalMs: z.number(),
  /** The time zone of notifications and reports. */
  timeZone: z.exactOptional(z.string()),
  /** An absolute path. Null if there is no configuration file. */
  configFile: z.nullable(z.string()),
  /** The configuration sources, such as `rollcall.yaml, environment`. */
  source: z.string(),
});
export type ProgramSettings = z.infer<typeof ProgramSettings>;

/** Why the configuration on disk is not in use. */
export const ReloadProblem = z.object({
  kind: z.enum(['rejected', 'restart-required']),
  atMs: z.number(),
  /** The first errors, without values that could be secrets. Empty for a user who is limited to some clusters. */
  errors: z.array(z.string()),
  errorCount: z.number(),
  /** The number of accounts that are locked because the edit removed or changed them. */
  suspendedAccounts: z.number(),
});
export type ReloadProblem = z.infer<typeof ReloadProblem>;

/**
 * Response to `GET /api/settings`: the configuration in effect at `nowMs`, which may lag behind the files on
 * disk.
 */
export const SettingsResponse = z.object({
  nowMs: z.number(),
  clusters: z.array(ClusterSettings),
  access: AccessSettings,
  record: HistoryStoreSettings,
  program: ProgramSettings,
  /** One clause for each channel filter or watch pattern that names something which does not exist. */
  unmatchedNames: z.exactOptional(z.array(z.string())),
  reloadProblem: z.exactOptional(ReloadProblem),
});
export type SettingsResponse = z.infer<typeof SettingsResponse>;
