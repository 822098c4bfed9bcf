import { withoutField } from './shapes/without-field.ts';

/** What one release does otherwise than the others of its product. What LXD and Incus always do differently is in the
 *  checks themselves. */
export type Difference =
  /** The full list of members can be filtered. */
  | 'members-filtered'
  /** A restricted certificate gets lists without what it may not see, where others refuse the whole list. */
  | 'lists-cut'
  /** Names of members and groups may have no spaces and few signs. */
  | 'names-limited'
  /** Who is not trusted is told no API extensions. */
  | 'extensions-hidden'
  /** The secret of a token is shown to administrators alone, and not in events. */
  | 'secrets-hidden'
  /** A member that is started again leaves the warnings that it gave as a leader, which the others resolve. */
  | 'warnings-kept'
  /** To evacuate a member that is evacuated is no failure. */
  | 'evacuated-again'
  /** An evacuation fails where no member takes an instance; others leave it stopped and report success. */
  | 'no-target-fails'
  /** There are the fields of `LATER_FIELDS`. */
  | 'later-fields';

export const SIMULATED: readonly Difference[] = ['warnings-kept'];

/** The first by a security update of Debian; the simulation has the release without it. */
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

/** Rollcall reads none of them. */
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

/** An answer, or a list of them, as the shapes have it, which know no later fields. */
export const withoutLaterFields = (answer: unknown, of: keyof typeof LATER_FIELDS): unknown =>
  LATER_FIELDS[of].reduce((rest: unknown, field) => withoutField(rest, field.split('.')), answer);
