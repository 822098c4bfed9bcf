/** Decides which edit made which difference. No event has a key or a value, so the readings are compared. */

import type { Difference, Edit, LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import { actorOf } from '../activity/operator.ts';
import { instanceOf } from '../instances/instance-events.ts';
import { instanceId } from '../instances/instance.ts';
import { SECOND_MS } from '../time.ts';
import { type Settings, differencesOf, settingIn } from './differences.ts';

/** The server saves an edit before it sends the events, which follow one another within this time. */
export const EVENT_LAG_MS = 2 * SECOND_MS;
const MAX_STORED = 20;

export const PROFILE_UPDATED = 'profile-updated';

const RESTORED = 'instance-restored';

export const isEdit = ({ action }: LifecycleEvent): boolean =>
  action === 'instance-updated' || action === RESTORED || action === PROFILE_UPDATED;

/** A project without its own profiles uses those of `default`. */
export const usesProfile = (
  { project, profiles }: Pick<Instance, 'project' | 'profiles'>,
  event: LifecycleEvent,
): boolean => profiles.includes(event.subject) && [project, 'default'].includes(event.project ?? 'default');

/** `isRead` is set once each instance that the edit can have changed has been compared with an earlier reading. */
export type ReceivedEdit = { event: LifecycleEvent; receivedAtMs: number; isRead: boolean };

/** Two successive readings that differ. The later was requested at `readAtMs`, and compared at `seenAtMs`. */
export type ReadingPair = {
  instance: Pick<Instance, 'project' | 'name' | 'profiles'>;
  earlier: Settings;
  later: Settings;
  readAtMs: number;
  seenAtMs: number;
};

type Step = ReadingPair & Record<'own' | 'inherited', Difference[]>;

function stepOf(pair: ReadingPair): Step {
  const { earlier, later } = pair;
  const all = differencesOf(earlier, later);
  // With another list of profiles, the inherited keys change through the instance's own edit.
  const hasSameProfiles = all.every(({ key }) => key !== 'profiles');
  const isInherited = ({ key }: Difference): boolean =>
    hasSameProfiles && [earlier, later].every((each) => settingIn(each, key)?.isInherited !== false);
  return { ...pair, own: all.filter((each) => !isInherited(each)), inherited: all.filter(isInherited) };
}

/** Whether the readings differ, and no profile can be the reason. */
export function hasOnlyOwnDifferences(pairs: readonly ReadingPair[]): boolean {
  const steps = pairs.map(stepOf);
  return steps.some(({ own }) => own.length > 0) && steps.every(({ inherited }) => inherited.length === 0);
}

/** An edit shows in the first reading after its event. Without one that differs, it showed just before the event. */
const stepShowing = ({ receivedAtMs }: ReceivedEdit, steps: readonly Step[]): Step | undefined =>
  steps.find(({ readAtMs }) => readAtMs >= receivedAtMs) ??
  steps.findLast(({ seenAtMs }) => receivedAtMs - seenAtMs <= EVENT_LAG_MS);

function editOf(differences: readonly Difference[], shared: readonly ReceivedEdit[]): Edit {
  const authors = [...new Set(shared.map(({ event }) => actorOf(event) ?? 'an unknown user'))];
  return {
    differences: differences.slice(0, MAX_STORED),
    ...(differences.length > MAX_STORED && { omitted: differences.length - MAX_STORED }),
    ...(authors.length > 1 && { authors }),
  };
}

const MERGED: Edit = { differences: [], merged: true };

const profileIdOf = ({ event }: ReceivedEdit): string => `${event.project ?? 'default'}/${event.subject}`;

/** Returns the edits of the one profile that can explain an instance's inherited differences. */
function profileEditsOf(
  instance: ReadingPair['instance'],
  profiles: readonly ReceivedEdit[],
): ReceivedEdit[] {
  const used = profiles.filter(({ event }) => usesProfile(instance, event));
  return new Set(used.map(profileIdOf)).size === 1 ? used : [];
}

/** The most common differences come first, because an instance can override a key. */
function unionOf(steps: readonly Step[]): Difference[] {
  const alike = Map.groupBy(
    steps.flatMap(({ inherited }) => inherited),
    (difference) => JSON.stringify(difference),
  );
  return [...alike.values()].toSorted((a, b) => b.length - a.length).flatMap((same) => same.slice(0, 1));
}

/** A saved edit of a profile updates its instances. Of several edits, one that is nearest to no update was rejected. */
function rejectedAmong(
  profiles: readonly ReceivedEdit[],
  echoesOf: (profile: ReceivedEdit) => readonly ReceivedEdit[],
): ReceivedEdit[] {
  return [...Map.groupBy(profiles, profileIdOf).values()].flatMap(([first, ...others]) => {
    if (first === undefined || others.length === 0) return [];
    const distanceOf = (a: ReceivedEdit, b: ReceivedEdit): number =>
      Math.abs(a.receivedAtMs - b.receivedAtMs);
    const saved = new Set(
      echoesOf(first).map((echo) =>
        others.reduce((best, each) => (distanceOf(each, echo) < distanceOf(best, echo) ? each : best), first),
      ),
    );
    return saved.size === 0 ? [] : [first, ...others].filter((each) => !saved.has(each));
  });
}

function attributeProfiles(
  profiles: readonly ReceivedEdit[],
  stepsById: ReadonlyMap<string, readonly Step[]>,
  isComplete: boolean,
): Map<ReceivedEdit, Edit> {
  const effects = new Map<ReceivedEdit, { steps: Step[]; shared: Set<ReceivedEdit> }>();
  const unclear = new Set<ReceivedEdit>();
  for (const all of stepsById.values()) {
    const steps = all.filter(({ inherited }) => inherited.length > 0);
    const [first] = steps;
    if (first === undefined) continue;
    const candidates = profileEditsOf(first.instance, profiles);
    if (candidates.length === 0)
      for (const each of profiles) if (usesProfile(first.instance, each.event)) unclear.add(each);
    // The event of a profile can follow those of all its instances, however long they take.
    for (const [step, shared] of Map.groupBy(
      candidates,
      (each) => stepShowing(each, steps) ?? steps.at(-1),
    )) {
      const last = shared.at(-1);
      if (step === undefined || last === undefined) continue;
      const effect = effects.get(last) ?? { steps: [], shared: new Set() };
      effect.steps.push(step);
      for (const each of shared) effect.shared.add(each);
      effects.set(last, effect);
    }
  }
  const sharing = new Set([...effects.values()].flatMap(({ shared }) => [...shared]));
  return new Map(
    profiles.flatMap((received): [ReceivedEdit, Edit][] => {
      const effect = effects.get(received);
      if (effect === undefined && sharing.has(received)) return [[received, MERGED]];
      const isCounted = isComplete && received.isRead && !unclear.has(received);
      if (effect === undefined && !isCounted) return [];
      const { steps = [], shared = [] } = effect ?? {};
      const edit = editOf(unionOf(steps), [...shared]);
      return [[received, { ...edit, ...(isCounted && { instances: steps.length }) }]];
    }),
  );
}

/** `echoes` are the events that the edit of a profile has caused, and `own` the others. */
function attributeInstance(
  own: readonly ReceivedEdit[],
  echoes: readonly ReceivedEdit[],
  steps: readonly Step[],
): [ReceivedEdit, Edit][] {
  const attribute = (
    events: readonly ReceivedEdit[],
    origin: 'own' | 'inherited',
  ): [ReceivedEdit, Edit][] => {
    const differing = steps.filter((step) => step[origin].length > 0);
    const mark = origin === 'inherited' ? ({ inherited: true } as const) : {};
    return [...Map.groupBy(events, (each) => stepShowing(each, differing))].flatMap(([step, shared]) =>
      shared.flatMap((each): [ReceivedEdit, Edit][] => {
        if (step === undefined) return each.isRead ? [[each, { differences: [], ...mark }]] : [];
        const edit = editOf(step[origin], origin === 'own' ? shared : []);
        return [[each, { ...(each === shared.at(-1) ? edit : MERGED), ...mark }]];
      }),
    );
  };
  return [...attribute(own, 'own'), ...attribute(echoes, 'inherited')];
}

/**
 * Returns the events with their differences. Both lists are sorted oldest first. `instanceNamed` returns the latest
 * reading. `isComplete` is false if more events of the same edits came before or will follow.
 */
export function attributeEdits(
  received: readonly ReceivedEdit[],
  pairs: readonly ReadingPair[],
  instanceNamed: (id: string) => ReadingPair['instance'] | undefined,
  isComplete: boolean,
): LifecycleEvent[] {
  const stepsById = Map.groupBy(pairs.map(stepOf), ({ instance }) => instanceId(instance));

  const byInstance = Map.groupBy(received, ({ event }) => {
    const ref = instanceOf(event);
    return ref && instanceId(ref);
  });
  const attempts = received.filter(({ event }) => event.action === PROFILE_UPDATED);
  const rejected = rejectedAmong(attempts, ({ event }) =>
    [...byInstance].flatMap(([id, events]) => {
      const instance = id === null ? undefined : instanceNamed(id);
      return instance && usesProfile(instance, event) ? events : [];
    }),
  );
  const profiles = attempts.filter((each) => !rejected.includes(each));
  const edits = attributeProfiles(profiles, stepsById, isComplete);
  for (const each of rejected) edits.set(each, { differences: [], instances: 0 });
  for (const [id, events] of byInstance) {
    if (id === null) continue;
    const [instance, steps = []] = [instanceNamed(id), stepsById.get(id)];
    const authors = profiles.flatMap(({ event }) =>
      instance && usesProfile(instance, event) ? [actorOf(event)] : [],
    );
    const hasOwn = steps.some(({ own }) => own.length > 0);
    const hasInherited = steps.some(({ inherited }) => inherited.length > 0);
    // Such an event names no user, except on the member that received the command. There it names the profile's author.
    const isEcho = ({ event }: ReceivedEdit): boolean => {
      if (event.action === RESTORED) return false;
      const actor = actorOf(event);
      if (hasOwn) return authors.length > 0 && actor === null && events.some((each) => actorOf(each.event));
      return authors.length > 0 ? actor === null || authors.includes(actor) : hasInherited;
    };
    const own = events.filter((each) => !isEcho(each));
    for (const [each, edit] of attributeInstance(own, events.filter(isEcho), steps)) edits.set(each, edit);
  }
  return received.map((each) => {
    const edit = edits.get(each);
    // An empty edit reads as no change, but a restore also replaces the instance's files.
    const isEmptyRestore = each.event.action === RESTORED && edit?.differences.length === 0;
    return edit === undefined || isEmptyRestore ? each.event : { ...each.event, edit };
  });
}
