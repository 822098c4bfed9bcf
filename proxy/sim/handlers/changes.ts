/** Handlers for write requests on members and warnings. */

import { z } from 'zod';
import { settingsOf } from '../api-member.ts';
import { created, failure, memberNotFound, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { etagMismatch } from '../etag.ts';
import { forwardTo } from '../forwarding.ts';
import type { Member } from '../member.ts';
import type { SimRequest } from '../request.ts';
import { membershipOf } from './groups.ts';

const memberOf = ({ cluster, params }: SimRequest): Member | undefined => {
  const member = cluster.world.find(params[0] ?? '');
  return member?.removed ? undefined : member;
};

const Settings = z.object({
  roles: z.array(z.string()).default([]),
  failure_domain: z.string().default(''),
  description: z.string().default(''),
  config: z.record(z.string(), z.string()).nullish(),
  groups: z.array(z.string()).default([]),
});

/**
 * `PUT /1.0/cluster/members/{name}` replaces all editable fields. Database roles are assigned by the cluster
 * and cannot be changed.
 */
export function putMember(request: SimRequest): SimResponse {
  const { world } = request.cluster;
  const member = memberOf(request);
  const settings = Settings.safeParse(request.body);
  if (!member) return memberNotFound();
  const mismatch = etagMismatch(request.ifMatch, settingsOf(world, member));
  if (mismatch) return mismatch;
  if (!settings.success) return failure(400, 'json: cannot unmarshal');
  const { roles, failure_domain: failureDomain, description, config, groups } = settings.data;
  const databaseRoles = settingsOf(world, member).roles.filter(
    (role) => !member.assignedRoles.includes(role),
  );
  const dropped = databaseRoles.find((role) => !roles.includes(role));
  if (dropped !== undefined) return failure(400, `The "${dropped}" role cannot be dropped at this time`);
  if (groups.length === 0) return failure(400, 'Cluster members need to belong to at least one group');
  if (groups.some((group) => !world.groups.has(group))) return failure(404, world.version.groupNotFoundError);
  const assignedRoles = roles.filter((role) => !databaseRoles.includes(role));
  const invalid = assignedRoles.find((role) => !world.version.assignableRoles.includes(role));
  if (invalid !== undefined) return failure(400, `Invalid cluster role "${invalid}"`);
  world.configure(member, {
    failureDomain,
    description,
    config: config ?? {},
    ...membershipOf(groups),
    assignedRoles,
  });
  return success({});
}

/** `POST /1.0/cluster/members/{name}` renames a member. */
export function postMember(request: SimRequest): SimResponse {
  const { world } = request.cluster;
  const member = memberOf(request);
  const name = z.object({ server_name: z.string().min(1) }).safeParse(request.body).data?.server_name;
  if (!member) return memberNotFound();
  if (name === undefined) return failure(400, 'No name provided');
  if (world.members().some((each) => each.name === name)) return failure(409, 'The record already exists');
  world.rename(member, name);
  return created(null, `/1.0/cluster/members/${encodeURIComponent(name)}`);
}

/**
 * `DELETE /1.0/cluster/members/{name}`. Requires `force=1` if the member is down or has instances or custom
 * volumes.
 */
export async function deleteMember(request: SimRequest): Promise<SimResponse> {
  const { cluster, query } = request;
  const member = memberOf(request);
  if (!member) return memberNotFound();
  const names = cluster.instances
    .list()
    .flatMap(({ memberId, name }) => (memberId === member.id ? [name] : []));
  if (query.get('force') !== '1') {
    if (names.length > 0) return failure(500, `Node still has the following instances: ${names.join(', ')}`);
    const volumes = cluster.volumes
      .list()
      .flatMap(({ memberId, name }) => (memberId === member.id ? [name] : []));
    if (volumes.length > 0)
      return failure(500, `Node still has the following custom volumes: ${volumes.join(', ')}`);
    if (!member.responsive)
      return forwardTo(member, request, () =>
        failure(500, 'Missing event connection with target cluster member'),
      );
  }
  if (cluster.world.members().length === 1) return failure(400, 'Cannot remove the last member');
  await cluster.removeMember(member);
  return success({});
}

/** `PUT /1.0/warnings/{uuid}` sets a warning's status to `new` or `acknowledged`. */
export function putWarning({ cluster, params, body }: SimRequest): SimResponse {
  const [uuid = ''] = params;
  const status = z.object({ status: z.enum(['new', 'acknowledged']) }).safeParse(body).data?.status;
  if (status === undefined) return failure(400, 'Status may only be set to acknowledge or new');
  if (!cluster.warnings.mark(uuid, status)) return failure(404, 'Warning not found');
  emitWarningEvent(cluster, status === 'new' ? 'warning-reset' : 'warning-acknowledged', uuid);
  return success({});
}

export function deleteWarning({ cluster, params }: SimRequest): SimResponse {
  const [uuid = ''] = params;
  if (!cluster.warnings.remove(uuid)) return failure(404, 'Warning not found');
  emitWarningEvent(cluster, 'warning-deleted', uuid);
  return success({});
}

const emitWarningEvent = ({ events, world }: SimRequest['cluster'], action: string, uuid: string): void =>
  events.lifecycle(action, `/1.0/warnings/${uuid}`, world.actor());
