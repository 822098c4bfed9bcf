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
  | 'later-fields';

export const SIMULATED: readonly Difference[] = ['warnings-kept'];

/** `secrets-hidden` comes from a Debian security update that the simulated version lacks. */
export const INCUS_6: readonly Difference[] = ['secrets-hidden', 'no-target-fails'];

export const INCUS_7: readonly Difference[] = [
  'members-filtered',
  'lists-cut',
  'names-limited',
  'extensions-hidden',
  'secrets-hidden',
  'evacuated-again',
  'later-fields',
];

/** Rollcall does not use these fields. */
const LATER_FIELDS = {
  group: ['config', 'used_by'],
  resources: [
    'serial',
    'cpu.sockets.address_sizes',
    'cpu.sockets.cores.cluster',
    'network.cards.vdpa',
    'usb.devices.serial',
  ],
} as const;

/** Removes the later fields from a response or list, so that it matches the strict schemas. */
export const withoutLaterFields = (response: unknown, of: keyof typeof LATER_FIELDS): unknown =>
  LATER_FIELDS[of].reduce((rest: unknown, field) => withoutField(rest, field.split('.')), response);
