/**
 * What Rollcall records about edits, each when it is seen: the server's events, and its own comparisons of readings.
 * `joinEdits` turns them into the events that users and programs get.
 *
 * A comparison has the form of an event, so that it is stored, expired and exported like one. It has
 * `sinceMs`, which no event from a server has.
 */

import type { Difference, Edit, LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import { actorOf } from '../activity/operator.ts';
import { INSTANCE_UPDATED, PROFILE_EDIT_MS } from './edit-events.ts';

export type Evidence = {
  /** On Rollcall's clock: when an event had been sent, or when the later reading was requested. */
  atMs: number;
  /** When the event socket was opened. Omitted if an event of the edit can have been missed. */
  listeningSinceMs?: number;
  /** The profiles of a compared instance. */
  profiles?: string[];
  /** The reading can have overtaken events, so it has no author until `EVENTS_CHECKED` follows. */
  awaitsEvents?: true;
};

/** An event without `evidence` is final. */
export type ObservedEvent = LifecycleEvent & { evidence?: Evidence };
export type EditRecord = LifecycleEvent & { evidence: Evidence };
export type Comparison = EditRecord & { sinceMs: number };

/** The reading after an instance's event showed no difference. */
const INSTANCE_CHECKED = 'instance-checked';
/** The socket has delivered every event that was sent by `evidence.atMs`. */
export const EVENTS_CHECKED = 'events-checked';

/** Another entry has the differences. */
export const MERGED: Edit = { differences: [], merged: true };

const MAX_STORED = 20;

export const isEditRecord = <E extends ObservedEvent>(event: E): event is E & EditRecord =>
  event.evidence !== undefined;
export const isComparison = (record: EditRecord): record is Comparison => record.sinceMs !== undefined;
/** A check only confirms a reading. Unlike a comparison with differences, it is never listed. */
export const isCheck = ({ sinceMs, edit }: LifecycleEvent): boolean =>
  sinceMs !== undefined && edit === undefined;
export const hasDifferences = ({ edit }: LifecycleEvent): boolean => (edit?.differences.length ?? 0) > 0;

export const byTime = (a: EditRecord, b: EditRecord): number =>
  a.evidence.atMs - b.evidence.atMs || a.atMs - b.atMs || userOf(a).localeCompare(userOf(b));

export const subjectIdOf = ({ project, source }: LifecycleEvent): string =>
  `${project ?? 'default'} ${source}`;

/** Empty if the event names no user. Unlike a label, it does not change when a name is looked up. */
export const userOf = (event: LifecycleEvent): string =>
  actorOf(event) === null ? '' : JSON.stringify([event.requestor?.username, event.operator]);

export const isNear = (event: EditRecord, comparison: Comparison): boolean =>
  Math.abs(comparison.atMs - event.evidence.atMs) <= PROFILE_EDIT_MS;

/** If events were missed, the one that did arrive can be that of another edit. */
export const canJoin = (event: EditRecord, comparison: Comparison): boolean =>
  comparison.evidence.listeningSinceMs !== undefined &&
  comparison.evidence.listeningSinceMs === event.evidence.listeningSinceMs &&
  isNear(event, comparison);

function editOf(differences: readonly Difference[]): Edit {
  const omitted = differences.length - MAX_STORED;
  return { differences: differences.slice(0, MAX_STORED), ...(omitted > 0 && { omitted }) };
}

/** The earlier reading was requested at `sinceMs`, and the later one had arrived by `atMs`. */
export type ComparisonTimes = { sinceMs: number; atMs: number; evidence: Evidence };

/** Returns one comparison for each origin that has differences, or one that says that there were none. */
export function comparisonsOf(
  { project, name, location, profiles }: Pick<Instance, 'project' | 'name' | 'location' | 'profiles'>,
  { own, inherited }: Record<'own' | 'inherited', readonly Difference[]>,
  times: ComparisonTimes,
): Comparison[] {
  const common = {
    ...times,
    source: `/1.0/instances/${encodeURIComponent(name)}`,
    subject: name,
    project,
    location,
    requestor: null,
    evidence: { ...times.evidence, profiles },
  };
  const edits: Edit[] = [editOf(own), { ...editOf(inherited), inherited: true }];
  const found = edits.filter(({ differences }) => differences.length > 0);
  if (found.length === 0) return [{ ...common, action: INSTANCE_CHECKED }];
  return found.map((edit) => ({ ...common, action: INSTANCE_UPDATED, edit }));
}
