/** Feeds events and readings to the recorder of edits, on a virtual clock. */

import { describeEdit } from '#core/domain/edits/differences.ts';
import type { ObservedEvent } from '#core/domain/edits/evidence.ts';
import { joinEdits } from '#core/domain/edits/join.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { entriesOf, storedEvents } from '#core/domain/testing/activity.ts';
import { instance, lifecycle } from '#core/domain/testing/snapshots.ts';
import { reduceSettings, withSavedSettings, withSettings } from '#core/lxd/read/instance-settings.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { createEditRecorder } from '../state/edit-recorder.ts';
import type { ListeningSocket } from '../state/event-delivery.ts';
import { createInstances } from '../state/instances.ts';

export type Config = Record<string, string>;
export type Spec = {
  own?: Config;
  inherited?: Config;
  devices?: Record<string, Config>;
  inheritedDevices?: Record<string, Config>;
  profiles?: string[];
  createdAtMs?: number;
  uuid?: string;
  member?: string;
};
type Specs = Record<string, Spec>;

function readingOf(name: string, spec: Spec): MonitoredInstance {
  const {
    own = {},
    inherited = {},
    devices = {},
    inheritedDevices = {},
    profiles = ['web'],
    createdAtMs = 1,
  } = spec;
  const config = { ...inherited, ...own };
  const memory = config['limits.memory'];
  const expanded = { expanded_config: config, expanded_devices: { ...inheritedDevices, ...devices } };
  return {
    ...instance(name, spec.member ?? 'node-1', {
      profiles,
      createdAtMs,
      ...(memory && { limits: { memory } }),
    }),
    uuid: spec.uuid ?? name,
    ...withSettings(reduceSettings({ profiles, config: own, devices, ...expanded })),
  };
}
const readingsOf = (specs: Specs): MonitoredInstance[] =>
  Object.entries(specs).map(([name, spec]) => readingOf(name, spec));

export function shownOf(records: readonly ObservedEvent[]): LifecycleEvent[] {
  const joined = joinEdits(records);
  return records.flatMap((each) => joined.shown(each) ?? []);
}

export function startEditRecording(first: Specs, ping: ListeningSocket['ping'] = (onPong) => onPong()) {
  const records: ObservedEvent[] = [];
  let nowMs = 10_000;
  let openedAtMs: number | null = 1000;
  let instances = createInstances();
  const createRecorder = () =>
    createEditRecorder({
      instances,
      ping,
      listeningSinceMs: () => openedAtMs,
    });
  let recorder = createRecorder();
  const compare = (): void => void records.push(...recorder.compare(nowMs));
  const wait = (ms: number): void => void (nowMs += ms);
  const send = (action: string, path: string, username: string | null, delayMs = 0): void => {
    const requestor = username === null ? null : { username, protocol: 'tls', address: '' };
    const [subject, atMs] = [path.split('/')[1] ?? '', nowMs - delayMs];
    const event = lifecycle(records.length, { atMs, action, source: `/1.0/${path}`, subject, requestor });
    records.push(recorder.add(event, atMs, nowMs));
  };
  /** The readings were requested `ageMs` ago. */
  const put = (specs: Specs, ageMs = 0): void => {
    for (const reading of readingsOf(specs)) instances.put(reading, nowMs - ageMs);
  };
  instances.replace(readingsOf(first), nowMs);
  compare();
  wait(100);
  return {
    records,
    now: () => nowMs,
    wait,
    put,
    compare,
    edit: (name: string, username: string | null, delayMs?: number) =>
      send('instance-updated', `instances/${name}`, username, delayMs),
    restore: (name: string, username: string | null) =>
      send('instance-restored', `instances/${name}`, username),
    editProfile: (name: string, username: string, delayMs?: number) =>
      send('profile-updated', `profiles/${name}`, username, delayMs),
    renameProfile: (name: string, username: string) => send('profile-renamed', `profiles/${name}`, username),
    read(specs: Specs) {
      put(specs);
      compare();
      wait(400);
    },
    /** Also reads the list that follows the event of a profile. */
    settle(specs: Specs) {
      put(specs);
      compare();
      wait(2000);
      put(specs);
      compare();
      wait(400);
    },
    remove: (name: string) => instances.remove({ project: 'default', name }, nowMs),
    disconnect: () => void (openedAtMs = null),
    reconnect: () => void (openedAtMs = nowMs),
    /** Continues from what history has, and reads `specs` as the first list. */
    restart(specs: Specs, storedBy: 'current' | '1.7' = 'current') {
      compare();
      const saved = (instances.list() ?? []).map(withSavedSettings);
      const list = storedBy === '1.7' ? saved.map(({ settings: _settings, ...rest }) => rest) : saved;
      const readAtMs = Math.min(...list.map((each) => instances.readAtMs(each)));
      wait(1);
      instances = createInstances();
      instances.restore({ list, readAtMs, records: [] });
      instances.resume(null);
      openedAtMs = nowMs;
      recorder = createRecorder();
      instances.replace(readingsOf(specs), nowMs);
      compare();
    },
    events: () => shownOf(records),
    lines: () =>
      entriesOf(storedEvents(shownOf(records))).map(
        ({ people, subject, edit }) =>
          `${people.length === 0 ? null : nameList(people)} ${subject?.name}: ${describeEdit(edit)}`,
      ),
  };
}
