/**
 * The shortcut table, used by both the key handler and the help dialog, and the logic that matches keys
 * against it.
 */

/**
 * Shortcuts without an action are handled by the focused component and are listed only for the help dialog.
 */
export type Action =
  | 'palette'
  | 'help'
  | 'moment'
  | 'live'
  | 'zones'
  | 'overview'
  | 'clusters'
  | 'timeline'
  | 'instances'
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
export type Shortcut = { keys: string; words: string; action?: Action };

export const SHORTCUTS: readonly { title: string; shortcuts: readonly Shortcut[] }[] = [
  {
    title: 'Global',
    shortcuts: [
      { keys: 'Mod+k', words: 'Find a member, instance, cluster or page', action: 'palette' },
      { keys: '?', words: 'Show shortcuts', action: 'help' },
      { keys: 'Escape', words: 'Close dialog or menu' },
    ],
  },
  {
    title: 'Time',
    shortcuts: [
      { keys: 'g m', words: 'Go to time', action: 'moment' },
      { keys: 'g l', words: 'Return to live', action: 'live' },
      { keys: 'g z', words: 'Choose time zone', action: 'zones' },
    ],
  },
  {
    title: 'Navigation',
    shortcuts: [
      { keys: 'g o', words: 'Cluster overview', action: 'overview' },
      { keys: 'g t', words: 'Cluster timeline', action: 'timeline' },
      { keys: 'g i', words: 'Cluster instances', action: 'instances' },
      { keys: 'g w', words: 'Wall display', action: 'wall' },
      { keys: 'g h', words: 'All clusters', action: 'clusters' },
      { keys: '[', words: 'Previous member', action: 'previous' },
      { keys: ']', words: 'Next member', action: 'next' },
    ],
  },
  {
    title: 'Wall display',
    shortcuts: [{ keys: 'f', words: 'Toggle full screen', action: 'full-screen' }],
  },
  {
    title: 'Lists',
    shortcuts: [
      { keys: '/', words: 'Filter', action: 'filter' },
      { keys: 'Escape', words: 'Clear or exit the filter' },
      { keys: 'j', words: 'Next row', action: 'row-down' },
      { keys: 'k', words: 'Previous row', action: 'row-up' },
      { keys: 'Home', words: 'First row', action: 'row-first' },
      { keys: 'End', words: 'Last row', action: 'row-last' },
      { keys: 'Enter', words: 'Open the row' },
    ],
  },
];

/** While the timeline lanes have focus, these keys take precedence over the global shortcuts. */
export const LANE_SHORTCUTS: (typeof SHORTCUTS)[number] = {
  title: 'Timeline lanes',
  shortcuts: [
    { keys: 'ArrowUp', words: 'Lane above' },
    { keys: 'ArrowDown', words: 'Lane below' },
    { keys: 'ArrowLeft', words: 'Previous change in this lane' },
    { keys: 'ArrowRight', words: 'Next change in this lane' },
    { keys: 'p', words: 'Previous change in any lane' },
    { keys: 'n', words: 'Next change in any lane' },
    { keys: '[', words: 'Pan left (or Shift+←)' },
    { keys: ']', words: 'Pan right (or Shift+→)' },
    { keys: '+', words: 'Zoom in' },
    { keys: '-', words: 'Zoom out' },
    { keys: 'Enter', words: 'Select this time' },
    { keys: 's', words: 'Start or end a selection' },
    { keys: 'z', words: 'Zoom to the selection' },
    { keys: 'm', words: 'Open the member' },
    { keys: 'Escape', words: 'Clear selection, then time, then exit' },
  ],
};

/**
 * A keydown event. `command` is true with Ctrl or Cmd, `typing` is true in a text field, and `atMs` is
 * monotonic.
 */
export type Stroke = { key: string; command: boolean; typing: boolean; atMs: number };

/** The keys pressed so far in an incomplete sequence. */
export type Begun = { keys: string; atMs: number } | null;

export const SEQUENCE_MS = 1500;

const ALL = SHORTCUTS.flatMap(({ shortcuts }) => shortcuts);

/**
 * Returns the action for a keystroke and the new pending sequence. A key that does not continue the sequence
 * is matched on its own.
 */
export function press(begun: Begun, stroke: Stroke): { action: Action | null; begun: Begun } {
  const { key, command, typing, atMs } = stroke;
  const alone = (command ? 'Mod+' : '') + (key.length > 1 ? key : key.toLowerCase());
  const goesOn = begun !== null && atMs - begun.atMs <= SEQUENCE_MS;
  for (const keys of goesOn ? [`${begun.keys} ${alone}`, alone] : [alone]) {
    if (typing && !command) break;
    const found = ALL.find((shortcut) => shortcut.keys === keys);
    if (found !== undefined) return { action: found.action ?? null, begun: null };
    if (ALL.some((shortcut) => shortcut.keys.startsWith(`${keys} `)))
      return { action: null, begun: { keys, atMs } };
  }
  return { action: null, begun: null };
}
