/** An activity summary has the entries of one period of a cluster. It is derived from the stored events and changes. */

import type { Entry, RoutineWork } from '../domain/activity/entries/entry.ts';
import type { UnreadableRow } from './stored/read.ts';

/** `entries` are sorted oldest first. They omit the routine ones, unless the query asks for those. */
export type ActivitySummary = {
  fromMs: number;
  toMs: number;
  entries: Entry[];
  routine: RoutineWork[];
  unreadable: UnreadableRow[];
};
