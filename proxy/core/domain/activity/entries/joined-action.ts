/** The records of one action, and the terms in which the rules for joining them are written. */

import { EVENT_LAG_MS } from '#core/domain/edits/edit-events.ts';
import { STOP_EVENTS } from '#core/domain/instances/instance-events.ts';
import { type ActivityRecord, EVACUATED, RESTORED, eventIn, operationIn } from './records.ts';

/** `records` begin with `main`. The period is that of `main` and its own operations. */
export type JoinedAction = { main: ActivityRecord; records: ActivityRecord[]; fromMs: number; toMs: number };

export type Rule = {
  /** Returns the keys under which a part and its whole find each other. */
  keysOf(action: JoinedAction): readonly string[];
  isPart(action: JoinedAction): boolean;
  belongsTo(part: JoinedAction, whole: JoinedAction): boolean;
  /** Set if the part is the request itself, whose duration the whole gets. */
  extends?: true;
  /** By default, the latest part goes first, so that the earliest of equal records remains. */
  isOldestFirst?: true;
  /** Returns true for a whole that has such a part already, and only gets another if no other whole fits. */
  isTaken?(whole: JoinedAction): boolean;
};

export const familyOf = ({ main: { action } }: JoinedAction): string =>
  STOP_EVENTS.has(action) ? 'stop' : action;
export const instancesOf = ({ main }: JoinedAction): string[] => main.instances;
export const anywhere = (): string[] => [''];

export const isEvent = ({ main }: JoinedAction): boolean => main.source.kind === 'lifecycle';
export const isOperation = ({ main }: JoinedAction): boolean => main.source.kind === 'operation';
export const hasFailed = ({ main }: JoinedAction): boolean =>
  main.result === 'failed' || main.result === 'canceled';
export const hasOperation = ({ records }: JoinedAction): boolean => records.some(operationIn);
export const hasDifferences = ({ main }: JoinedAction): boolean =>
  (eventIn(main)?.edit?.differences.length ?? 0) > 0;

/** Negative if the periods overlap. */
export const gapBetween = (a: JoinedAction, b: JoinedAction): number =>
  Math.max(a.fromMs - b.toMs, b.fromMs - a.toMs);
export const overlap = (a: JoinedAction, b: JoinedAction): boolean => gapBetween(a, b) <= EVENT_LAG_MS;

export const mayShareUser = ({ main: a }: JoinedAction, { main: b }: JoinedAction): boolean =>
  a.people.length === 0 || b.people.length === 0 || a.user === b.user;

export const isMaintenance = ({ main: { action } }: JoinedAction): boolean =>
  action === EVACUATED || action === RESTORED;
