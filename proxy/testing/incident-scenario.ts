/** Runs the incident state machine against a scripted cluster, one second at a time. */

import { trackProblems } from '#core/domain/problems/tracker.ts';
import type { ObservedSnapshot } from '../core/domain/instances/instance-evidence.ts';
import {
  NOW_MS,
  answering,
  failed,
  member,
  ok,
  pollState,
  silent,
  snapshotOf,
  vitals,
} from '../core/domain/testing/snapshots.ts';
import { IncidentState } from '../core/history/stored/incident-state.ts';
import type { Alert, AlertMessage, Silence } from '../core/wire/alerts.ts';
import type { Incident } from '../core/wire/incident.ts';
import type { ClusterSnapshot, Member, PartState } from '../core/wire/snapshot.ts';
import {
  type Context,
  type IncidentTransition,
  acknowledge,
  initialState,
  step,
} from '../features/alerts/model/engine.ts';
import { testChannel } from './alert-channel.ts';

/** The cluster reports a member as Offline this long after it stopped responding. */
const OFFLINE_AFTER_MS = 20_000;
const VOTERS = 3;

export const channel = (
  ...[type, overrides]: [Parameters<typeof testChannel>[0], Parameters<typeof testChannel>[2]?]
) => testChannel(type, 'https://example.org', { name: type, ...overrides });

/** `node-1` to `node-3` are voters. Quorum is lost while two of them are down. */
export class Scenario {
  nowMs = NOW_MS;
  state = initialState('prod');
  silences: Silence[] = [];
  timeZone = 'UTC';
  /** Full pools, as `POOL/MEMBER`. */
  readonly fullPools = new Set<string>();
  overrides: Partial<ObservedSnapshot> = {};
  memberOverrides: Record<string, Partial<Member>> = {};
  readonly incidents = new Map<string, Incident>();
  readonly alerts = new Map<string, Alert>();
  readonly settings: Context['settings'];
  readonly #names: string[];
  readonly #changes = new Map<string, { isDown: boolean; atMs: number }>();
  #stored = JSON.stringify(this.state);
  #startedAtMs = NOW_MS - 3_600_000;
  #listReadAtMs = NOW_MS;
  #tracked: ClusterSnapshot;

  constructor(settings: Partial<Context['settings']> = {}, memberCount = 5) {
    this.settings = { afterMs: 15_000, remindMs: null, channels: [channel('slack')], ...settings };
    this.#names = Array.from({ length: memberCount }, (_, index) => `node-${index + 1}`);
    this.#tracked = this.#observe();
  }

  get context(): Context {
    const { nowMs, silences, settings, timeZone } = this;
    return { nowMs, silences, settings, publicUrl: 'https://rollcall.example.org', timeZone };
  }

  isDown = (name: string): boolean => this.#changes.get(name)?.isDown ?? false;

  set(isDown: boolean, ...names: string[]): this {
    for (const name of names)
      if (this.isDown(name) !== isDown) this.#changes.set(name, { isDown, atMs: this.nowMs });
    return this;
  }

  stop = (...names: string[]): this => this.set(true, ...names);
  start = (...names: string[]): this => this.set(false, ...names);

  silence(seconds: number, scope: Partial<Silence> = {}): this {
    const times = { fromMs: this.nowMs, toMs: this.nowMs + seconds * 1000 };
    this.silences.push({ id: 's', cluster: 'prod', member: null, why: '', by: null, ...times, ...scope });
    return this;
  }

  /** Restarts Rollcall, which continues with the state that was last stored. */
  restart(): this {
    this.state = IncidentState.parse(JSON.parse(this.#stored));
    this.#startedAtMs = this.nowMs;
    return this;
  }

  /** Pauses Rollcall, which evaluates its stale data before the next responses arrive. */
  pause(seconds: number): ReturnType<Scenario['apply']> {
    this.nowMs += seconds * 1000;
    this.#tracked = trackProblems(this.#tracked, { ...this.#tracked, observedAtMs: this.nowMs });
    return this.apply(step(this.state, this.#tracked, this.context));
  }

  #member(name: string, index: number): Member {
    const { nowMs } = this;
    const { isDown, atMs } = this.#changes.get(name) ?? { isDown: false, atMs: 0 };
    const isOffline = isDown && nowMs - atMs >= OFFLINE_AFTER_MS;
    const [fullestPool = null, ...otherPools] = ['data', 'fast'].map((pool) => ({
      name: pool,
      totalBytes: 1000 + index,
      usedBytes: this.fullPools.has(`${pool}/${name}`) ? 980 : 100,
    }));
    const readAtMs = isDown ? atMs : nowMs;
    return member(name, {
      roles: index === 0 ? ['database-leader', 'database'] : index < VOTERS ? ['database'] : [],
      status: isOffline ? 'Offline' : 'Online',
      statusSince: { atMs: isOffline ? atMs + OFFLINE_AFTER_MS : atMs, witnessed: true },
      probe: { ...(isDown ? silent() : answering()), observedAtMs: nowMs, since: { atMs, witnessed: true } },
      vitals: vitals({ poolsAtMs: readAtMs, resourcesAtMs: readAtMs, fullestPool, otherPools }),
      ...this.memberOverrides[name],
    });
  }

  snapshot(): ClusterSnapshot {
    this.#tracked = trackProblems(this.#tracked, this.#observe());
    return this.#tracked;
  }

  #observe(): ClusterSnapshot {
    const { nowMs } = this;
    const hasQuorum = this.#names.slice(0, VOTERS).filter(this.isDown).length < 2;
    if (hasQuorum) this.#listReadAtMs = nowMs;
    const fresh = { ...ok(), observedAtMs: nowMs };
    const failing: PartState = {
      ...failed('timeout', 0),
      observedAtMs: this.#listReadAtMs,
      failingSinceMs: this.#listReadAtMs + 1000,
    };
    const local = { driver: 'zfs', remote: false, usedBytes: 0, totalBytes: 1, members: 1 };
    return snapshotOf({
      observedAtMs: nowMs,
      watchedSinceMs: this.#startedAtMs,
      members: this.#names.map((name, index) => this.#member(name, index)),
      pools: ['data', 'fast'].map((name) => ({ name, ...local })),
      ...this.overrides,
      parts: {
        members: hasQuorum ? fresh : failing,
        server: this.#names.every(this.isDown) ? failing : fresh,
        ...this.overrides.parts,
      },
      rings: { instances: { ...pollState(), observedAtMs: nowMs } },
    });
  }

  apply({
    state,
    changed,
    incidents,
    alerts,
    messages,
  }: IncidentTransition): (AlertMessage & { channel: string })[] {
    this.state = state;
    if (changed) this.#stored = JSON.stringify(state);
    for (const incident of incidents) this.incidents.set(incident.id, incident);
    for (const alert of alerts) this.alerts.set(alert.id, alert);
    return messages.map(({ channel: name, message }) => ({ ...message, channel: name }));
  }

  /** Returns the messages that are sent during this time. */
  run(seconds: number): ReturnType<Scenario['apply']> {
    return Array.from({ length: seconds }).flatMap(() => {
      const messages = this.apply(step(this.state, this.snapshot(), this.context));
      this.nowMs += 1000;
      return messages;
    });
  }

  acknowledge = (comment = '', by = 'ops'): ReturnType<Scenario['apply']> =>
    this.apply(acknowledge(this.state, { by, comment }, this.#tracked, this.context));
}
