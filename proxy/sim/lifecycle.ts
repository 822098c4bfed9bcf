import type { Clock } from '../core/util/clock.ts';
import { goTimestamp } from './go-format.ts';
import type { Member } from './member.ts';
import type { Requestor, Operation, OperationEntry } from './operations.ts';
import type { Client } from './trust.ts';
import type { SimulatedVersion } from './versions.ts';

/** A WebSocket message of `GET /1.0/events`, with the field names of the LXD API. */
export type EventFrame = {
  type: 'lifecycle' | 'operation';
  timestamp: string;
  metadata: Lifecycle | Operation;
  location: string;
  project?: string;
};

type Lifecycle = {
  action: string;
  source: string;
  context?: Record<string, unknown>;
  requestor?: Requestor;
  name?: string;
  project?: string;
};

/** `project` defaults to `default`. */
type LifecycleOptions = {
  project?: string | undefined;
  name?: string | undefined;
  context?: Record<string, unknown> | undefined;
  /** If null, the event has no `requestor` field. */
  requestor?: Requestor | null | undefined;
};

type Listener = (frame: EventFrame) => void;

/** LXD includes the client's port in the address, and Incus does not. */
export const requestorOf = ({ fingerprint, address }: Client, version: SimulatedVersion): Requestor => ({
  username: fingerprint ?? '',
  protocol: 'tls',
  address: version.product === 'incus' ? address.replace(/:\d+$/, '') : address,
});

export class EventBus {
  readonly #clock: Clock;
  readonly #version: SimulatedVersion;
  /** The requestor of changes made through the control API. */
  readonly operator: Requestor;
  readonly #listeners = new Set<Listener>();
  /** Whether an event from the member named `location` reaches the clients of `member`. */
  reaches: (location: string, member: Member) => boolean = () => true;

  constructor(clock: Clock, version: SimulatedVersion, username = 'simulation') {
    this.operator = { username, protocol: 'unix', address: '@' };
    this.#clock = clock;
    this.#version = version;
  }

  /** Returns a function that unsubscribes. */
  subscribe(listener: Listener): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  /** `location` is the member that performed the action, which may differ from the affected member. */
  lifecycle(action: string, source: string, location: string, options: LifecycleOptions = {}): void {
    const { project = 'default', name, context, requestor = this.operator } = options;
    const namesSubject = this.#version.extensions.includes('event_lifecycle_name_and_project');
    const subject = namesSubject && name !== undefined ? { name, project } : {};
    const isAnonymous =
      this.#version.anonymousInstanceEvents && /^instance-(created|deleted|renamed|updated)$/.test(action);
    const actor = isAnonymous || requestor === null ? {} : { requestor };
    this.#publish({
      type: 'lifecycle',
      timestamp: goTimestamp(this.#clock.nowMs()),
      metadata: { action, source, ...(context ? { context } : {}), ...actor, ...subject },
      location,
      project,
    });
  }

  operation({ operation, project }: OperationEntry): void {
    const isSecret = operation.class === 'token' && this.#version.hidesTokens;
    this.#publish({
      type: 'operation',
      timestamp: goTimestamp(this.#clock.nowMs()),
      metadata: isSecret ? { ...operation, metadata: null } : operation,
      location: operation.location,
      ...(project === undefined ? {} : { project }),
    });
  }

  #publish(frame: EventFrame): void {
    for (const listener of this.#listeners) listener(frame);
  }
}
