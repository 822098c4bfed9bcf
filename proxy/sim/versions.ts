import {
  incus6Extensions,
  incus78Extensions,
  incus7Extensions,
  lxd521Extensions,
  lxd610Extensions,
  lxd6Extensions,
  lxdOnlyExtensions,
  sharedExtensions,
} from './extensions.ts';
import type { Timings } from './timings.ts';

export const versionNames = [
  'lxd-5.0',
  'lxd-5.21',
  'lxd-6',
  'lxd-6.10',
  'incus-6',
  'incus-7',
  'incus-7.8',
] as const;
export type VersionName = (typeof versionNames)[number];
export type Product = 'lxd' | 'incus';

/**
 * The behavior of LXD 5.0, which other versions override. Version differences belong here unless an API
 * extension signals them or they are unique to LXD 5.0.
 */
const defaults = {
  /** The name of the voter role. LXD 6.7 and later use `database-voter` and do not list it for the leader. */
  voterRole: 'database',
  /**
   * Whether durations in status messages are rounded. Newer Incus versions write `20s` instead of
   * `20.465676514s`.
   */
  roundedMessage: false,
  blockedMessage: 'Needs updating to newer version',
  /** Operations identify their subject with `entity_url` in the metadata and leave `resources` empty. */
  usesEntityUrl: false,
  /** Operations have an `err_code` field. */
  operationErrorCode: false,
  /** `GET /1.0` reports whether the client presented a certificate. */
  reportsClientCertificate: false,
  /** `member_config` has the values of the responding member, instead of empty ones. */
  reportsMemberValues: false,
  restrictedError: 'not authorized',
  /** API extensions are hidden from untrusted clients. */
  hidesExtensions: false,
  untrustedError: 'not authorized',
  notFoundError: 'not found',
  notImplementedError: 'not implemented',
  /** The error for `GET` of an unknown member. */
  unknownMemberError: 'Cluster member not found',
  /** The error for a restricted client that replaces another client's certificate. */
  foreignCertificateError: 'Certificate cannot be changed',
  /** Instance events other than changes of the run state have no requestor. */
  anonymousInstanceEvents: true,
  /** The event of a VM's requested stop has no requestor. Only the operation names the client. */
  anonymousVmStops: false,
  /** The clean stop of a VM can send its event after the end of its operation. */
  lateVmShutdownEvents: false,
  /** A killed QEMU process is reported like a power-off in the guest. */
  noticesKilledQemu: false,
  /** Join tokens belong to the `default` project instead of none. */
  joinTokensHaveProject: true,
  /** Reading or listing operations omits their progress. */
  progressOnlyInEvents: false,
  /** The warning about a missed heartbeat has the member as its `entity_url`. */
  warningNamesMember: false,
  /** One instance of an unreachable member is read from the database, with the status Error. */
  readsInstanceFromDatabase: false,
  /** `GET /1.0` of a renamed member has the old name until the daemon restarts. */
  keepsOldName: true,
  groupNotFoundError: 'Cluster group not found',
  /**
   * The HTTP status codes for subscribing to a forbidden event type and for forwarding to a member that is
   * down.
   */
  refusedEventsStatus: 500,
  forwardErrorStatus: 500,
  /** The database name in error messages. */
  databaseName: 'dqlite',
  groupsUsedBy: false,
  /** `/wait` on a failed operation returns an error envelope with HTTP 200. */
  waitReturnsError: false,
  /** Client certificates are looked up in the database, so every request from a known client waits for it. */
  looksUpClients: false,
  /** After a failover, the new leader keeps the heartbeats that the old leader recorded. */
  keepsHeartbeats: false,
  /** An Offline or evacuated member loses its vote, even if no other member can replace it. */
  dropsAbsentVoters: false,
  /** An upgraded member that waits for the others is Blocked like them, instead of Online. */
  blocksNewerMembers: false,
  /** `PATCH` of a cluster group fails unless the group has exactly one member. */
  patchesOnlyGroupsOfOne: false,
  /** The server honors `core.shutdown_action=evacuate`. */
  evacuatesAtShutdown: false,
  /** Events without a project are sent only to clients that may also read the daemon's log. */
  guardsServerEvents: false,
  /** A daemon that is told to stop cannot cancel an `exec` session, and waits for it. */
  waitsForExec: false,
  /** The list of operations comes from the database, and includes those of other members that are Offline. */
  listsOfflineOperations: false,
  /** A restricted client certificate gets 403 for `/1.0/metrics` unless it has the `default` project. */
  metricsNeedDefaultProject: true,
  /** Every reader of `/1.0/metrics` gets series about the daemon, even one that is restricted to projects. */
  alwaysSendsDaemonSeries: false,
  /** Every request for `/1.0/metrics` measures all storage pools. */
  metricsMeasurePools: false,
  /** The state of an instance omits a disk that its pool does not measure. */
  omitsUnmeasuredDisks: false,
  /** Otherwise, this is the usage of such a disk. */
  unmeasuredDiskUsage: 0,
  /** Every client sees `user.microcloud`, and every trusted one `volatile.uuid`. */
  publishesConfig: false,
  /** The denial of an object in another project names that project, instead of using `restrictedError`. */
  namesDeniedProject: false,
  /** A restricted certificate gets filtered lists of instances and pools, instead of an error. */
  filtersLists: false,
  /** Only admins can list tokens, and the events of a token omit its secret. */
  hidesTokens: false,
  /** The `server_lts` field of the versions that have it. */
  isLts: false,
  assignableRoles: ['event-hub', 'ovn-chassis'],
};

export type SimulatedVersion = typeof defaults & {
  name: VersionName;
  product: Product;
  serverVersion: string;
  extensions: string[];
  /** If set, restricted certificates get this HTTP status when they list instances with `all-projects`. */
  refusesAllProjects?: 403 | 500;
  /** If set, listing the instances of an unknown project fails with this error. */
  unknownProjectError?: string;
  /** If set, a token fails with this error when a trusted certificate already has its name. */
  duplicateNameError?: string;
  /** The request fields that can carry a trust token. */
  tokenFields: readonly ('password' | 'trust_token')[];
  /** The `config` value in `GET /1.0` for clients that may not read it. */
  hiddenConfig: null | Record<string, never>;
  /** Overrides of the default timings, at normal simulation speed. */
  timings?: Partial<Timings>;
};

const lxd50: SimulatedVersion = {
  ...defaults,
  name: 'lxd-5.0',
  product: 'lxd',
  serverVersion: '5.0.2',
  extensions: [...sharedExtensions, ...lxdOnlyExtensions],
  tokenFields: ['password'],
  hiddenConfig: null,
  omitsUnmeasuredDisks: true,
};

const lxd521: SimulatedVersion = {
  ...lxd50,
  name: 'lxd-5.21',
  serverVersion: '5.21.7',
  namesDeniedProject: true,
  keepsOldName: false,
  isLts: true,
  extensions: [...lxd50.extensions, ...lxd521Extensions],
  blockedMessage: 'LXD version is older than other members',
  untrustedError: 'Forbidden',
  notFoundError: 'Not Found',
  notImplementedError: 'Not Implemented',
  unknownMemberError: 'Cluster member not found {0    0 0 0001-01-01 00:00:00 +0000 UTC [] 0 0 map[] []}',
  unknownProjectError: 'Failed to get project: Project not found',
  duplicateNameError: 'This "identity" entry already exists',
  blocksNewerMembers: true,
  anonymousVmStops: true,
  lateVmShutdownEvents: true,
  noticesKilledQemu: true,
  warningNamesMember: true,
  readsInstanceFromDatabase: true,
  refusesAllProjects: 403,
  metricsNeedDefaultProject: false,
  alwaysSendsDaemonSeries: true,
  tokenFields: ['password', 'trust_token'],
  restrictedError: 'Certificate is restricted',
  refusedEventsStatus: 403,
  forwardErrorStatus: 503,
  patchesOnlyGroupsOfOne: true,
  groupsUsedBy: true,
  omitsUnmeasuredDisks: false,
};

const lxd6: SimulatedVersion = {
  ...lxd521,
  name: 'lxd-6',
  serverVersion: '6.9',
  isLts: false,
  extensions: [
    ...lxd521.extensions.filter((name) => name !== 'instances_placement_scriptlet'),
    ...lxd6Extensions,
  ],
  voterRole: 'database-voter',
  tokenFields: ['trust_token'],
  reportsClientCertificate: true,
  reportsMemberValues: true,
  operationErrorCode: true,
  progressOnlyInEvents: true,
  anonymousInstanceEvents: false,
  duplicateNameError: 'Certificate already exists',
  joinTokensHaveProject: false,
  foreignCertificateError: 'Forbidden',
  unknownProjectError: 'Failed getting project: Project not found',
  lateVmShutdownEvents: false,
  usesEntityUrl: true,
  looksUpClients: true,
  listsOfflineOperations: true,
  keepsHeartbeats: true,
  dropsAbsentVoters: true,
  patchesOnlyGroupsOfOne: false,
  assignableRoles: ['control-plane', 'ovn-chassis'],
  timings: { electionAfterFreezeMs: 15_000 },
};

const lxd610: SimulatedVersion = {
  ...lxd6,
  name: 'lxd-6.10',
  serverVersion: '6.10.3',
  publishesConfig: true,
  namesDeniedProject: false,
  isLts: true,
  extensions: [...lxd6.extensions.filter((name) => name !== 'cluster_healing'), ...lxd610Extensions],
};

const incus6: SimulatedVersion = {
  ...lxd50,
  name: 'incus-6',
  product: 'incus',
  serverVersion: '6.0.4',
  extensions: [...sharedExtensions, ...incus6Extensions],
  tokenFields: ['trust_token'],
  hiddenConfig: {},
  namesDeniedProject: true,
  restrictedError: 'Certificate is restricted',
  groupNotFoundError: 'Cluster_group not found',
  refusedEventsStatus: 403,
  databaseName: 'cowsql',
  waitsForExec: true,
  waitReturnsError: true,
  noticesKilledQemu: true,
  anonymousInstanceEvents: false,
  keepsOldName: false,
  patchesOnlyGroupsOfOne: true,
  omitsUnmeasuredDisks: true,
};

const incus7: SimulatedVersion = {
  ...incus6,
  name: 'incus-7',
  serverVersion: '7.3',
  assignableRoles: ['database-client', ...defaults.assignableRoles],
  hidesExtensions: true,
  evacuatesAtShutdown: true,
  waitsForExec: false,
  metricsMeasurePools: true,
  metricsNeedDefaultProject: false,
  extensions: [...incus6.extensions, ...incus7Extensions],
  roundedMessage: true,
  refusesAllProjects: 500,
  groupsUsedBy: true,
  omitsUnmeasuredDisks: false,
  unmeasuredDiskUsage: -1,
};

const incus78: SimulatedVersion = {
  ...incus7,
  name: 'incus-7.8',
  serverVersion: '7.8',
  filtersLists: true,
  hidesTokens: true,
  guardsServerEvents: true,
  extensions: [...incus7.extensions, ...incus78Extensions],
};

export const versions: Record<VersionName, SimulatedVersion> = {
  'lxd-5.0': lxd50,
  'lxd-5.21': lxd521,
  'lxd-6': lxd6,
  'lxd-6.10': lxd610,
  'incus-6': incus6,
  'incus-7': incus7,
  'incus-7.8': incus78,
};

/**
 * Returns the named version, or the product's default. Throws a RangeError if `name` belongs to another
 * product.
 */
export function chooseVersion(product: Product | undefined, name: VersionName | undefined): SimulatedVersion {
  const version = versions[name ?? (product === 'incus' ? 'incus-6' : 'lxd-5.21')];
  if (product && version.product !== product)
    throw new RangeError(`version ${version.name} does not belong to product ${product}`);
  return version;
}
