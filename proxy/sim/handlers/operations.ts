import { sleep } from '#core/util/clock.ts';
import { failure, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { forwardTo } from '../forwarding.ts';
import { requestorOf } from '../lifecycle.ts';
import type { Operation } from '../operations.ts';
import { mayViewAll, operationScope, projectAccessError } from '../permissions.ts';
import { isRecursive } from '../request.ts';
import type { SimRequest } from '../request.ts';
import type { SimulatedVersion } from '../versions.ts';

const notFound = (): SimResponse => failure(404, 'Operation not found');

function apiOperation(operation: Operation, version: SimulatedVersion): Operation {
  if (!version.progressOnlyInEvents || operation.metadata === null) return operation;
  const kept = Object.entries(operation.metadata).filter(([key]) => !key.endsWith('progress'));
  return { ...operation, metadata: Object.fromEntries(kept) };
}

/** Embeds the children if the request has at least this `recursion`. */
function withChildren(operation: Operation, { cluster, query }: SimRequest, recursion: number): object {
  const { version } = cluster.world;
  const children =
    Number(query.get('recursion')) >= recursion ? cluster.operations.childrenOf(operation.id) : [];
  return {
    ...apiOperation(operation, version),
    ...(children.length > 0 && { children: children.map((child) => apiOperation(child, version)) }),
  };
}

/** `GET /1.0/operations`, grouped by lowercase status. Returns `{}` if there are none. */
export function getOperations(request: SimRequest): SimResponse {
  const { cluster, client, query, member } = request;
  const scope = operationScope(client, query, cluster.world.version);
  if (!scope.ok) return scope.response;
  const recursive = isRecursive(query);
  const { world } = cluster;
  const isOmitted = ({ location }: Operation): boolean => {
    const owner = world.find(location);
    return (
      !world.version.listsOfflineOperations &&
      owner !== undefined &&
      owner !== member &&
      world.isOverdue(owner)
    );
  };
  const byStatus: Record<string, unknown[]> = {};
  for (const { operation, project, parent } of cluster.operations.list()) {
    if (parent !== undefined || !scope.includesProject(project) || isOmitted(operation)) continue;
    if (operation.class === 'token' && world.version.hidesTokens && client.trust !== 'admin') continue;
    const group = (byStatus[operation.status.toLowerCase()] ??= []);
    group.push(recursive ? withChildren(operation, request, 2) : `/1.0/operations/${operation.id}`);
  }
  return success(byStatus);
}

/**
 * `GET /1.0/operations/{id}`. Only newer LXD checks permissions. If the operation's member went down, the
 * request is forwarded to that member.
 */
export async function getOperation(request: SimRequest): Promise<SimResponse> {
  const { world, operations } = request.cluster;
  const member = world.find(operations.memberOfLost(request.params[0] ?? '') ?? '');
  if (member) return forwardTo(member, request, notFound);
  const found = find(request);
  return 'httpStatus' in found ? found : success(withChildren(found, request, 1));
}

/**
 * `GET /1.0/operations/{id}/wait`. Waits for `timeout` seconds, or indefinitely if it is -1 or missing. Some
 * versions return a failed operation as an error with HTTP 200.
 */
export async function waitForOperation(request: SimRequest): Promise<SimResponse> {
  const { cluster, query } = request;
  const found = find(request);
  if ('httpStatus' in found) return found;
  const seconds = Number(query.get('timeout') ?? '-1');
  const ended = cluster.operations.ended(found.id);
  const operation = await (seconds >= 0
    ? Promise.race([ended, sleep(cluster.clock, seconds * 1000)])
    : ended);
  const current = operation ?? cluster.operations.get(found.id)?.operation;
  if (!current) return notFound();
  return current.err !== '' && cluster.world.version.waitReturnsError
    ? failure(500, current.err, 200)
    : success(current);
}

/** `DELETE /1.0/operations/{id}` cancels the operation. */
export function deleteOperation(request: SimRequest): SimResponse {
  const { cluster, client, member } = request;
  const found = find(request);
  if ('httpStatus' in found) return found;
  if (found.status_code >= 200) return failure(400, 'Only running operations can be cancelled');
  if (!cluster.operations.cancel(found.id)) return failure(400, "This operation can't be cancelled");
  cluster.events.lifecycle('operation-cancelled', `/1.0/operations/${found.id}`, member.name, {
    requestor: requestorOf(client, cluster.world.version),
  });
  return success({});
}

/** Returns the operation whose ID is in the request path, or an error response. */
function find({ cluster, client, params }: SimRequest): Operation | SimResponse {
  const { version } = cluster.world;
  const entry = cluster.operations.get(params[0] ?? '');
  if (!entry) return notFound();
  if (entry.parent !== undefined) return failure(400, 'Child operations cannot be retrieved individually');
  if (version.name === 'lxd-5.0' || version.product === 'incus' || mayViewAll(client)) return entry.operation;
  return entry.project === undefined
    ? failure(403, version.restrictedError)
    : (projectAccessError(client, entry.project, version) ?? entry.operation);
}
