/**
 * Classifies the operations on an instance. They have no type field, so they are identified by their description.
 * See `Description` in the servers' `db/operationtype`.
 */

import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Operation } from '#core/wire/operation.ts';
import { isFinal } from '../activity/operation.ts';

const SUCCESS = 200;

/** Depending on the server version, an event without a request has no requestor or one with empty fields. */
export const hasRequestor = ({ requestor }: LifecycleEvent): boolean =>
  requestor !== null && requestor.username + requestor.protocol + requestor.address !== '';

/** The purpose of these is that the instance no longer runs. */
const STOP_REQUEST = /^(?:Stopping|Deleting|Rebuilding) (?:instance|container)$/;

/** These stop the instance on their way, and should start it again. The values name them in a sentence. */
const DETOURS: readonly (readonly [description: RegExp, noun: string])[] = [
  [/^Restarting (?:instance|container)$/, 'restart'],
  [/^(?:Moving|(?:Live[- ]m|M)igrating) (?:instance|container)$/, 'migration'],
  [/^Restoring (?:instance )?snapshot$/, 'snapshot restore'],
];

/** Before LXD 6.7, a local copy is the creation of an instance. The source is among its resources. */
const FREEZING = /^(?:Snapshotting|Backing up|Creating|Copying) (?:instance|container)(?: for replication)?$/;

export const isStopRequest = ({ description }: Pick<Operation, 'description'>): boolean =>
  STOP_REQUEST.test(description);

/** Unlike a rebuild, it says that the instance should stay stopped. */
export const isPlainStop = ({ description }: Pick<Operation, 'description'>): boolean =>
  description === 'Stopping instance';

export const isCreation = ({ description }: Pick<Operation, 'description'>): boolean =>
  description === 'Creating instance';

/** With the API extension `instance_create_start`, `lxc launch` starts the instance as part of its creation. */
export const isStart = (operation: Pick<Operation, 'description'>): boolean =>
  operation.description === 'Starting instance' || isCreation(operation);

/** Returns a noun such as `restart` for an operation that can leave an instance stopped. */
export const operationNoun = (description: string): string =>
  DETOURS.find(([pattern]) => pattern.test(description))?.[1] ??
  (isStart({ description }) ? 'start' : 'stop');

/** The source of a copy to another member has a migration too, but as a `websocket` operation. */
export const isMove = (operation: Operation): boolean =>
  operation.class === 'task' && operationNoun(operation.description) === 'migration';

/** Other operations, such as a command or a backup, do not explain a stop. */
export const mayStop = (operation: Operation): boolean =>
  isStopRequest(operation) || DETOURS.some(([pattern]) => pattern.test(operation.description));

export const mayFreeze = (operation: Operation): boolean =>
  mayStop(operation) || FREEZING.test(operation.description);

/**
 * Whether the operation can freeze any instance on the member without naming it. Scheduled snapshots name none, and
 * have their own description only from LXD 6.8. A copy on LXD 6.9 names only the new instance.
 */
export const mayFreezeAny = ({ description, location, subjects }: Operation, member: string): boolean =>
  location === member &&
  (description === 'Creating scheduled instance snapshots' ||
    (description === 'Snapshotting instance' && subjects.length === 0) ||
    (description === 'Copying instance' && subjects.length <= 1));

export const hasSucceeded = ({ status_code }: Operation): boolean => status_code === SUCCESS;

export const isFreezeRequest = (operation: Operation): boolean =>
  /^Freezing (?:instance|container)$/.test(operation.description) && hasSucceeded(operation);

/** The error of a shutdown that was sent and timed out. What follows its prefix differs between versions. */
const STOP_TIMEOUT = /Failed shutting down instance, status is|context deadline exceeded/;

/**
 * Whether a stop has done its work for an instance that is down. It fails after its timeout while the guest
 * continues to shut down, and that error has no code. On LXD 5.21, `stop --all` fails as a whole for one instance.
 */
export const isEffectiveStop = (operation: Operation): boolean =>
  isStopRequest(operation) &&
  (!isFinal(operation) ||
    hasSucceeded(operation) ||
    operation.subjects.length > 1 ||
    STOP_TIMEOUT.test(operation.err));

/** Returns the names of the instances that the operation acts on. The project is a separate field. */
export const instanceNamesOf = ({ subjects }: Operation): string[] =>
  subjects.flatMap((path) => /^\/1\.0\/(?:instances|containers)\/([^/]+)/.exec(path)?.[1] ?? []);

export type OperationsOf = (instance: InstanceRef) => Operation[];

export function indexOperations(all: readonly Operation[]): OperationsOf {
  const byName = Map.groupBy(
    all.flatMap((operation) => instanceNamesOf(operation).map((name) => ({ name, operation }))),
    ({ name }) => name,
  );
  return ({ project, name }) =>
    (byName.get(encodeURIComponent(name)) ?? [])
      .map(({ operation }) => operation)
      // The operation list of LXD 5.0 omits the project.
      .filter((operation) => (operation.project ?? project) === project);
}
