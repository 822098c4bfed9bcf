import type { Display } from '~wire/display.ts';
import { useViewer } from '#web/core/api/live-context.tsx';

/** Returns the most that the user can grant to a token or display link. `visible` are the user's clusters. */
export const useWidestScope = (visible: readonly { key: string }[]): Display['clusters'] =>
  useViewer()?.isLimited ? visible.map(({ key }) => key) : 'all';
