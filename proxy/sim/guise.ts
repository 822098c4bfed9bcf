import {
  incus6Extensions,
  incus7Extensions,
  lxd521Extensions,
  lxd6Extensions,
  lxdOnlyExtensions,
  sharedExtensions,
} from './extensions.ts';
import type { Timings } from './timings.ts';

export const guiseNames = ['lxd-5.0', 'lxd-5.21', 'lxd-6', 'incus-6', 'incus-7'] as const;
export type GuiseName = (typeof guiseNames)[number];
export type Product = 'lxd' | 'incus';

/** What LXD 5.0 does, and others do differently: such a difference lives here, unless an API extension tells of it or LXD 5.0 is alone
 *  with it. */
const habits = {
  /** LXD >= 6.7 calls a voter `database-voter` and does not give the leader that role in addition. */
  voterRole: 'database',
  /** Newer Incus writes `20s` where all others write `20.465676514s`. */
  roundedMessage: false,
  blockedMessage: 'Needs updating to newer version',
  /** What an operation acts on is `entity_url` in its metadata, and its `resources` are empty. */
  namesEntity: false,
  /** `err_code` in operations. */
  operationErrorCode: false,
  /** An untrusted client is told whether it presented a certificate. */
  saysClientCertificate: false,
  restrictedError: 'not authorized',
  /** An untrusted client is not told of the API extensions. */
  hidesExtensions: false,
  /** What one is told who is not trusted. */
  strangerError: 'not authorized',
  groupNotFoundError: 'Cluster group not found',
  /** HTTP status of a refused event type, and of a call forwarded to a member that is down. */
  refusedEventsStatus: 500,
  forwardErrorStatus: 500,
  /** The database in error texts. */
  databaseName: 'dqlite',
  groupsUsedBy: false,
  /** `/wait` for a failed operation answers an error envelope inside HTTP 200. */
  waitAnswersError: false,
  /** Who shows a certificate that may be known waits for the database, whatever is asked for: it is looked up there. */
  looksUpClients: false,
  /** After a fault the new leader goes on with the heartbeats that the old one had written. */
  keepsHeartbeats: false,
  /** A member that is Offline or evacuated has no vote, also when nobody can take it over. */
  dropsAbsentVoters: false,
  /** A member that was upgraded answers nothing until all of them are, and all read Blocked meanwhile. */
  waitsForUpgrades: false,
  /** `PATCH` of a cluster group fails unless the group has exactly one member. */
  patchesOnlyGroupsOfOne: false,
  assignableRoles: ['event-hub', 'ovn-chassis'],
};

export type Guise = typeof habits & {
  name: GuiseName;
  product: Product;
  version: string;
  extensions: string[];
  /** A restricted certificate may not list the instances of all projects, not even of its own; the HTTP status. */
  refusesAllProjects?: 403 | 500;
  /** Where the text of a trust token is taken from. */
  tokenFields: readonly ('password' | 'trust_token')[];
  /** How /1.0 shows the configuration to one who may not see it. */
  hiddenConfig: null | Record<string, never>;
  /** What takes another time than with the others, at speed 1. */
  timings?: Partial<Timings>;
};

const lxd50: Guise = {
  ...habits,
  name: 'lxd-5.0',
  product: 'lxd',
  version: '5.0.2',
  extensions: [...sharedExtensions, ...lxdOnlyExtensions],
  tokenFields: ['password'],
  hiddenConfig: null,
};

const lxd521: Guise = {
  ...lxd50,
  name: 'lxd-5.21',
  version: '5.21.7',
  extensions: [...lxd50.extensions, ...lxd521Extensions],
  blockedMessage: 'LXD version is older than other members',
  refusesAllProjects: 403,
  tokenFields: ['password', 'trust_token'],
  restrictedError: 'Certificate is restricted',
  refusedEventsStatus: 403,
  forwardErrorStatus: 503,
  patchesOnlyGroupsOfOne: true,
  groupsUsedBy: true,
};

const lxd6: Guise = {
  ...lxd521,
  name: 'lxd-6',
  version: '6.9',
  extensions: [
    ...lxd521.extensions.filter((name) => name !== 'instances_placement_scriptlet'),
    ...lxd6Extensions,
  ],
  voterRole: 'database-voter',
  tokenFields: ['trust_token'],
  saysClientCertificate: true,
  operationErrorCode: true,
  strangerError: 'Forbidden',
  namesEntity: true,
  looksUpClients: true,
  keepsHeartbeats: true,
  dropsAbsentVoters: true,
  waitsForUpgrades: true,
  patchesOnlyGroupsOfOne: false,
  assignableRoles: ['control-plane', 'ovn-chassis'],
  timings: { electionAfterFreezeMs: 15_000 },
};

const incus6: Guise = {
  ...lxd50,
  name: 'incus-6',
  product: 'incus',
  version: '6.0.4',
  extensions: [...sharedExtensions, ...incus6Extensions],
  tokenFields: ['trust_token'],
  hiddenConfig: {},
  restrictedError: 'Certificate is restricted',
  groupNotFoundError: 'Cluster_group not found',
  refusedEventsStatus: 403,
  databaseName: 'cowsql',
  waitAnswersError: true,
  patchesOnlyGroupsOfOne: true,
};

const incus7: Guise = {
  ...incus6,
  name: 'incus-7',
  version: '7.3',
  hidesExtensions: true,
  extensions: [...incus6.extensions, ...incus7Extensions],
  roundedMessage: true,
  refusesAllProjects: 500,
  groupsUsedBy: true,
};

export const guises: Record<GuiseName, Guise> = {
  'lxd-5.0': lxd50,
  'lxd-5.21': lxd521,
  'lxd-6': lxd6,
  'incus-6': incus6,
  'incus-7': incus7,
};

/** The guise asked for, or the product's usual one. Throws RangeError when the two contradict each other. */
export function chooseGuise(product: Product | undefined, name: GuiseName | undefined): Guise {
  const guise = guises[name ?? (product === 'incus' ? 'incus-6' : 'lxd-5.21')];
  if (product && guise.product !== product)
    throw new RangeError(`guise ${guise.name} is not one of ${product}`);
  return guise;
}
