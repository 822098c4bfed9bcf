/**
 * The shortcut table, used by both the key handler and the help dialog, and the logic that matches keys
 * against it.
 */

/**
 * Shortcuts without an action are handled by the focused component and are listed only for the help dialog.
 */
export type ShortcutAction =
  | 'palette'
  | 'help'
  | 'moment'
  | 'live'
  | 'zones'
  | 'overview'
  | 'clusters'
  | 'timeline'
  | 'instances'
  | 'usage'
  | 'activity'
  | 'resilience'
  | 'wall'
  | 'full-screen'
  | 'previous'
  | 'next'
  | 'filter'
  | 'row-down'
  | 'row-up'
  | 'row-first'
  | 'row-last';

/** `keys` is a space-separated sequence. `Mod` is Ctrl, or Cmd on macOS. */
export type Shortcut = { keys: string; description: string; action?: ShortcutAction };

export const SHORTCUTS: readonly { title: string; shortcuts: readonly Shortcut[] }[] = [
  {
    title: 'Global',
    shortcuts: [
      { keys: 'Mod+k', description: 'Find a server, instance or page', action: 'palette' },
      { keys: '?', description: 'Show shortcuts', action: 'help' },
      { keys: 'Escape', description: 'Close dialog or menu' },
    ],
  },
  {
    title: 'Time',
    shortcuts: [
      { keys: 'g m', description: 'Go to time', action: 'moment' },
      { keys: 'g l', description: 'Return to live', action: 'live' },
      { keys: 'g z', description: 'Choose time zone', action: 'zones' },
    ],
  },
  {
    title: 'Navigation',
    shortcuts: [
      { keys: 'g o', description: 'Overview', action: 'overview' },
      { keys: 'g t', description: 'Timeline', action: 'timeline' },
      { keys: 'g i', description: 'Instances', action: 'instances' },
      { keys: 'g u', description: 'Usage', action: 'usage' },
      { keys: 'g a', description: 'Activity', action: 'activity' },
      { keys: 'g r', description: 'Resilience', action: 'resilience' },
      { keys: 'g w', description: 'Wall display', action: 'wall' },
      { keys: 'g h', description: 'All clusters', action: 'clusters' },
      { keys: '[', description: 'Previous member', action: 'previous' },
      { keys: ']', description: 'Next member', action: 'next' },
    ],
  },
  {
    title: 'Wall display',
    shortcuts: [{ keys: 'f', description: 'Toggle full screen', action: 'full-screen' }],
  },
  {
    title: 'Lists',
    shortcuts: [
      { keys: '/', description: 'Filter', action: 'filter' },
      { keys: 'Escape', description: 'Clear or exit the filter' },
      { keys: 'j', description: 'Next row', action: 'row-down' },
      { keys: 'k', description: 'Previous row', action: 'row-up' },
      { keys: 'Home', description: 'First row', action: 'row-first' },
      { keys: 'End', description: 'Last row', action: 'row-last' },
      { keys: 'Enter', description: 'Open the row' },
    ],
  },
];

/** While the timeline lanes have focus, these keys take precedence over the global shortcuts. */
export const LANE_SHORTCUTS: (typeof SHORTCUTS)[number] = {
  title: 'Timeline lanes',
  shortcuts: [
    { keys: 'ArrowUp', description: 'Lane above' },
    { keys: 'ArrowDown', description: 'Lane below' },
    { keys: 'ArrowLeft', description: 'Previous change in this lane' },
    { keys: 'ArrowRight', description: 'Next change in this lane' },
    { keys: 'p', description: 'Previous change in any lane' },
    { keys: 'n', description: 'Next change in any lane' },
    { keys: '[', description: 'Pan left (or Shift+←)' },
    { keys: ']', description: 'Pan right (or Shift+→)' },
    { keys: '+', description: 'Zoom in' },
    { keys: '-', description: 'Zoom out' },
    { keys: 'Enter', description: 'Select this time' },
    { keys: 's', description: 'Start or end a selection' },
    { keys: 'z', description: 'Zoom to the selection' },
    { keys: 'e', description: 'Show or hide the evidence' },
    { keys: 'm', description: 'Open the member or instance' },
    { keys: 'Escape', description: 'Clear selection, then time, then exit' },
  ],
};

/**
 * A keydown event, timed with the monotonic clock. `command` means that Ctrl or Cmd is held, and `typing`
 * means that a text field has focus.
 */
export type Keystroke = { key: string; command: boolean; typing: boolean; atMs: number };

/** The keys pressed so far in an incomplete sequence. */
export type PendingSequence = { keys: string; atMs: number } | null;

export const SEQUENCE_TIMEOUT_MS = 1500;

const ALL = SHORTCUTS.flatMap(({ shortcuts }) => shortcuts);

/**
 * Returns the action for a keystroke and the new pending sequence. A key that does not continue the sequence
 * is matched on its own.
 */
export function matchKeystroke(
  pending: PendingSequence,
  stroke: Keystroke,
): { action: ShortcutAction | null; pending: PendingSequence } {
  const { key, command, typing, atMs } = stroke;
  const singleKey = (command ? 'Mod+' : '') + (key.length > 1 ? key : key.toLowerCase());
  const continues = pending !== null && atMs - pending.atMs <= SEQUENCE_TIMEOUT_MS;
  for (const keys of continues ? [`${pending.keys} ${singleKey}`, singleKey] : [singleKey]) {
    if (typing && !command) break;
    const found = ALL.find((shortcut) => shortcut.keys === keys);
    if (found !== undefined) return { action: found.action ?? null, pending: null };
    if (ALL.some((shortcut) => shortcut.keys.startsWith(`${keys} `)))
      return { action: null, pending: { keys, atMs } };
  }
  return { action: null, pending: null };
}
