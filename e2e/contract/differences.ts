import { withoutField } from './shapes/without-field.ts';

/**
 * Behavior that differs between releases of one product. Differences between LXD and Incus are handled in the
 * checks.
 */
export type Difference =
  /** The full list of members can be filtered. */
  | 'members-filtered'
  /** Lists are filtered for a restricted certificate instead of being denied. */
  | 'lists-cut'
  /** Member and group names allow no spaces and few special characters. */
  | 'names-limited'
  /** API extensions are hidden from untrusted clients. */
  | 'extensions-hidden'
  /** Token secrets are visible only to administrators and are omitted from events. */
  | 'secrets-hidden'
  /** A restarted member does not resolve the warnings that it raised as leader. */
  | 'warnings-kept'
  /** Evacuating an evacuated member succeeds. */
  | 'evacuated-again'
  /** An evacuation fails if an instance has no target. Other releases leave it stopped and report success. */
  | 'no-target-fails'
  /** Responses include `LATER_FIELDS`. */
  | 'later-fields'
  /** A restricted certificate sees the operations and events of every project, and can create groups. */
  | 'weak-restrictions'
  /** A restricted certificate without projects gets filtered metrics instead of 403. */
  | 'metrics-filtered'
  /** The simulator has only scheduled snapshots. */
  | 'no-manual-snapshots'
  /** The simulator has disk series for every instance. A real container lacks them until the kernel counts its I/O. */
  | 'always-disk-series'
  /** The series of file systems have no `type` label. */
  | 'file-systems-untyped'
  /** The state of an instance omits a disk that its pool does not measure, instead of reporting 0. */
  | 'unmeasured-disks-omitted'
  /** Such a disk has the usage -1. */
  | 'unmeasured-disks-negative'
  /** A container on `dir` has no series for its root file system. */
  | 'no-file-system-on-dir'
  /** Members have no state to read. */
  | 'no-member-state'
  /** A trust token is sent as `password`, and works only on the member that issued it. */
  | 'token-as-password'
  /** Instance events have no name, and evacuations have no lifecycle events. */
  | 'sparse-events'
  /** The events for creating and deleting an instance have no requestor. */
  | 'requestor-omitted'
  /** Member paths in lists are encoded twice. */
  | 'paths-encoded-twice'
  /** An instance on an unreachable member is listed without its type. */
  | 'type-omitted'
  /** Voters have the role `database-voter`, and the leader has only `database-leader`. */
  | 'voter-role'
  /** Generic errors are the HTTP status text, such as "Forbidden" instead of "not authorized". */
  | 'status-text-errors'
  /** Join tokens belong to no project, so restricted certificates do not see them. */
  | 'join-tokens-outside-projects'
  /** The error for an unknown member ends with a dump of an empty member. */
  | 'member-in-error'
  /** Listing the instances of an unknown project fails instead of returning none. */
  | 'project-must-exist'
  /** Group names allow only ASCII characters. */
  | 'ascii-group-names'
  /** Responses omit the progress of an operation. */
  | 'progress-only-in-events'
  /** A token fails if a trusted certificate already has its name. */
  | 'certificate-names-unique'
  /** Replacing another client's certificate fails with a generic error. */
  | 'foreign-certificate-forbidden'
  /** The warning about an offline member has that member as its entity. */
  | 'warning-names-member'
  /** One instance of an unreachable member is read from the database, with the status Error. */
  | 'instance-from-database'
  /** `member_config` has the values of the responding member. */
  | 'member-values'
  /** Trusted clients are looked up in the database, so even their `/1.0` needs a leader. */
  | 'clients-looked-up'
  /** Every trusted client sees a few keys of the server's configuration. */
  | 'public-config'
  /** The denial of an instance does not name its project. */
  | 'project-unnamed-in-denial';

export const SIMULATED: readonly Difference[] = [
  'warnings-kept',
  'no-manual-snapshots',
  'always-disk-series',
];

export const LXD_5_0: readonly Difference[] = [
  'weak-restrictions',
  'no-member-state',
  'token-as-password',
  'sparse-events',
  'requestor-omitted',
  'paths-encoded-twice',
  'type-omitted',
  'file-systems-untyped',
  'unmeasured-disks-omitted',
];

const SINCE_LXD_5_21: readonly Difference[] = [
  'later-fields',
  'metrics-filtered',
  'status-text-errors',
  'member-in-error',
  'certificate-names-unique',
  'project-must-exist',
  'warning-names-member',
  'instance-from-database',
];

export const LXD_5_21: readonly Difference[] = [...SINCE_LXD_5_21, 'requestor-omitted'];

export const LXD_6: readonly Difference[] = [
  ...SINCE_LXD_5_21,
  'voter-role',
  'member-values',
  'ascii-group-names',
  'progress-only-in-events',
  'foreign-certificate-forbidden',
  'join-tokens-outside-projects',
  'clients-looked-up',
];

export const LXD_6_10: readonly Difference[] = [...LXD_6, 'public-config', 'project-unnamed-in-denial'];

/** `secrets-hidden` comes from a Debian security update that the simulated version lacks. */
export const INCUS_6: readonly Difference[] = [
  'secrets-hidden',
  'no-target-fails',
  'unmeasured-disks-omitted',
  'no-file-system-on-dir',
];

export const INCUS_7: readonly Difference[] = [
  'members-filtered',
  'lists-cut',
  'metrics-filtered',
  'names-limited',
  'extensions-hidden',
  'secrets-hidden',
  'evacuated-again',
  'later-fields',
  'unmeasured-disks-negative',
  'no-file-system-on-dir',
];

/** Rollcall does not use these fields. */
const LATER_FIELDS = {
  group: ['config', 'used_by'],
  resources: [
    'serial',
    'cpu.sockets.address_sizes',
    'cpu.sockets.cores.cluster',
    'network.cards.vdpa',
    'storage.disks.device_fs_uuid',
    'storage.disks.mounted',
    'storage.disks.used_by',
    'storage.disks.partitions.device_fs_uuid',
    'storage.disks.partitions.mounted',
    'usb.devices.serial',
  ],
} as const;

/** Removes the later fields from a response or list, so that it matches the strict schemas. */
export const withoutLaterFields = (response: unknown, of: keyof typeof LATER_FIELDS): unknown =>
  LATER_FIELDS[of].reduce((rest: unknown, field) => withoutField(rest, field.split('.')), response);
