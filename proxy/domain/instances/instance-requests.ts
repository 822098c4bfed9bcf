/** Determines who asked for an instance to stop. */
import type { LifecycleEvent } from '../../wire/event.ts';
import type { InstanceRef } from '../../wire/instance-problem.ts';
import type { Operation } from '../../wire/operation.ts';

/** Depending on the server version, an event without a request has no requestor or one with empty fields. */
export const hasRequestor = ({ requestor }: LifecycleEvent): boolean =>
  requestor !== null && requestor.username + requestor.protocol + requestor.address !== '';

/** Operations that can stop an instance. Others, such as a command or a backup, do not explain a stop. */
const STOPPING_OPERATION =
  /^(?:Stopping|Restarting|Deleting|Rebuilding|Moving|(?:Live[- ]m|M)igrating) (?:instance|container)$|^Restoring (?:instance )?snapshot$/;

/** Returns a lookup of the operations that can stop an instance. */
export function stoppingOperations(all: readonly Operation[]): (instance: InstanceRef) => Operation[] {
  const byName = Map.groupBy(
    all
      .filter(({ description }) => STOPPING_OPERATION.test(description))
      .flatMap((operation) => operation.subjects.map((path) => ({ name: path.split('/')[3], operation }))),
    ({ name }) => name,
  );
  return ({ project, name }) =>
    (byName.get(encodeURIComponent(name)) ?? [])
      .map(({ operation }) => operation)
      // The operation list of LXD 5.0 omits the project.
      .filter((operation) => (operation.project ?? project) === project);
}

/** The operation fails after its timeout, but the guest continues to shut down. The error has no code. */
export const isTimedOutStop = ({ description, err }: Operation): boolean =>
  description === 'Stopping instance' && err.includes('context deadline exceeded');
