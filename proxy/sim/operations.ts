import type { Clock } from '../core/util/clock.ts';
import { goTimestamp } from './go-format.ts';
import { seededUuid } from './random.ts';
import type { Random } from './random.ts';
import type { SimulatedVersion } from './versions.ts';

export type Requestor = { username: string; protocol: string; address: string };

const statusCodes = {
  Pending: 105,
  Running: 103,
  Cancelling: 104,
  Success: 200,
  Failure: 400,
  Cancelled: 401,
} as const;
type OperationStatus = keyof typeof statusCodes;

/** An operation, with the field names of the LXD API. */
export type Operation = {
  id: string;
  class: 'task' | 'websocket' | 'token' | 'durable';
  description: string;
  created_at: string;
  updated_at: string;
  status: OperationStatus;
  status_code: number;
  resources: null | Record<string, string[] | null>;
  metadata: null | Record<string, unknown>;
  may_cancel: boolean;
  err: string;
  location: string;
  /** HTTP status of the error, or 0 if there is none. */
  err_code?: number;
  requestor?: Requestor;
  child_count?: number;
};

export type NewOperation = {
  /** Defaults to the next one of the cluster's seed. */
  id?: string;
  /** The ID of the operation that this is a step of. */
  parent?: string;
  description: string;
  location: string;
  /** Undefined for cluster-level operations. */
  project?: string | undefined;
  class?: Operation['class'];
  resources?: Operation['resources'] | undefined;
  metadata?: Operation['metadata'];
  may_cancel?: boolean | undefined;
  requestor?: Requestor;
};

export type OperationEntry = { operation: Operation; project: string | undefined; parent?: string };

/** The requestor of operations that the server starts itself. */
const INTERNAL_REQUESTOR: Requestor = { username: '', protocol: 'unix', address: '' };

/** LXD 6 lists bulk operations, such as stopping all instances, for a day after they end. */
const bulkRetentionMs = 86_400_000;

type Options = {
  clock: Clock;
  random: Random;
  version: SimulatedVersion;
  /** How long a finished operation stays listed. */
  retentionMs: number;
  /** Called with a copy of the operation whenever its status or metadata changes. */
  onChange: (entry: OperationEntry) => void;
};

export class Operations {
  readonly #options: Options;
  readonly #all = new Map<string, OperationEntry>();
  /** One promise per running operation, resolved when it ends. */
  readonly #ends = new Map<string, PromiseWithResolvers<void>>();
  readonly #bulk = new Set<string>();
  /** Maps the ID of each operation that was lost when its member went down to that member's name. */
  readonly #lost = new Map<string, string>();

  constructor(options: Options) {
    this.#options = options;
  }

  list(): OperationEntry[] {
    return [...this.#all.values()];
  }

  childrenOf(id: string): Operation[] {
    return this.list().flatMap(({ operation, parent }) => (parent === id ? operation : []));
  }

  get(id: string): OperationEntry | undefined {
    return this.#all.get(id);
  }

  /** Starts an operation and returns a copy of its initial state. End it with `finish`. */
  start({ project, parent, requestor = INTERNAL_REQUESTOR, ...given }: NewOperation): Operation {
    const { clock, random, version } = this.#options;
    const now = goTimestamp(clock.nowMs());
    const [entity, ...others] = version.usesEntityUrl
      ? Object.values(given.resources ?? {}).flatMap((paths) => paths ?? [])
      : [];
    const operation: Operation = {
      id: given.id ?? seededUuid(random),
      class: given.class ?? 'task',
      description: given.description,
      created_at: now,
      updated_at: now,
      status: 'Pending',
      status_code: statusCodes.Pending,
      resources: version.usesEntityUrl ? {} : (given.resources ?? (version.product === 'incus' ? {} : null)),
      metadata: entity === undefined ? (given.metadata ?? null) : { ...given.metadata, entity_url: entity },
      may_cancel: given.may_cancel ?? false,
      err: '',
      location: given.location,
      ...(version.extensions.includes('operation_requestor') ? { requestor } : {}),
      ...(version.operationErrorCode ? { err_code: 0 } : {}),
      ...(version.extensions.includes('operation_child_count') ? { child_count: 0 } : {}),
    };
    this.#all.set(operation.id, { operation, project, ...(parent !== undefined && { parent }) });
    const whole = this.#running(parent ?? '');
    if (whole) {
      whole.child_count = (whole.child_count ?? 0) + 1;
      this.#bulk.add(whole.id).add(operation.id);
    }
    this.#ends.set(operation.id, Promise.withResolvers());
    if (others.length > 0) this.#bulk.add(operation.id);
    this.#notify(operation.id);
    this.#setStatus(operation, 'Running');
    return { ...operation };
  }

  /** Updates the operation's progress. Has no effect after the operation has ended. */
  progress(id: string, metadata: Record<string, unknown>): void {
    const operation = this.#running(id);
    if (!operation) return;
    const entity = operation.metadata?.['entity_url'];
    operation.metadata = entity === undefined ? metadata : { entity_url: entity, ...metadata };
    operation.updated_at = goTimestamp(this.#options.clock.nowMs());
    this.#notify(id);
  }

  /**
   * Ends the operation, as a failure if `error` is not empty. The operation stays listed for a short time.
   */
  finish(id: string, error = ''): void {
    const operation = this.#running(id);
    if (!operation) return;
    operation.err = error;
    if (error !== '' && operation.err_code !== undefined) operation.err_code = 500;
    this.#end(operation, error === '' ? 'Success' : 'Failure');
  }

  isRunning(id: string): boolean {
    return this.#running(id) !== undefined;
  }

  /** Returns false unless the operation is running and cancelable. `force` ignores `may_cancel`. */
  cancel(id: string, force = false): boolean {
    const operation = this.#running(id);
    if (!operation || !(operation.may_cancel || force)) return false;
    this.#setStatus(operation, 'Cancelling');
    this.#end(operation, 'Cancelled');
    return true;
  }

  /** Marks a cancelable operation as Cancelling, for work that ignores the request and runs to its end. */
  requestCancel(id: string): void {
    const operation = this.#running(id);
    if (operation?.may_cancel) this.#setStatus(operation, 'Cancelling');
  }

  /** Drops the operations of a member that went down, without sending events. */
  lose(location: string): void {
    for (const { operation } of this.list()) {
      if (operation.location !== location) continue;
      this.#all.delete(operation.id);
      this.#lost.set(operation.id, location);
      this.#wake(operation.id);
    }
  }

  /**
   * Returns the name of the member that went down while running the operation, or undefined if that did not
   * happen.
   */
  memberOfLost(id: string): string | undefined {
    return this.#lost.get(id);
  }

  /** Resolves with the operation once it has ended, or with undefined if it does not exist. */
  async ended(id: string): Promise<Operation | undefined> {
    const operation = this.#all.get(id)?.operation;
    await this.#ends.get(id)?.promise;
    return operation;
  }

  #running(id: string): Operation | undefined {
    const operation = this.#all.get(id)?.operation;
    return operation && operation.status_code < 200 ? operation : undefined;
  }

  #end(operation: Operation, status: OperationStatus): void {
    this.#setStatus(operation, status);
    this.#wake(operation.id);
    const { clock, retentionMs } = this.#options;
    clock.setTimeout(
      () => this.#all.delete(operation.id),
      this.#bulk.delete(operation.id) ? bulkRetentionMs : retentionMs,
    );
  }

  #wake(id: string): void {
    this.#ends.get(id)?.resolve();
    this.#ends.delete(id);
  }

  #setStatus(operation: Operation, status: OperationStatus): void {
    operation.status = status;
    operation.status_code = statusCodes[status];
    operation.updated_at = goTimestamp(this.#options.clock.nowMs());
    this.#notify(operation.id);
  }

  #notify(id: string): void {
    const entry = this.#all.get(id);
    if (entry) this.#options.onChange({ ...entry, operation: { ...entry.operation } });
  }
}
