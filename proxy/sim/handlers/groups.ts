import { z } from 'zod';
import { apiGroups } from '../api-member.ts';
import { created, failure, memberNotFound, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { etagMismatch } from '../etag.ts';
import { groupsOf } from '../member.ts';
import type { SimRequest } from '../request.ts';
import type { World } from '../world.ts';

const Group = z.object({ description: z.string().optional(), members: z.array(z.string()).nullish() });

/** Replaces the members of the group with `members`. */
function writeGroup(
  world: World,
  group: string,
  description: string,
  members: readonly string[],
): SimResponse {
  const known = world.members();
  if (members.some((name) => !known.some((member) => member.name === name))) return memberNotFound();
  const changes = known.flatMap((member) => {
    const others = groupsOf(member).filter((each) => each !== group);
    const groups = members.includes(member.name) ? [...others, group] : others;
    return groups.length === groupsOf(member).length ? [] : [{ member, groups }];
  });
  const orphan = changes.find(({ groups }) => groups.length === 0)?.member;
  if (orphan)
    return failure(
      500,
      `Cannot remove ${orphan.name} from group as member needs to belong to at least one group`,
    );
  world.describeGroup(group, description);
  for (const { member, groups } of changes) world.configure(member, membershipOf(groups));
  return success({});
}

/** Converts a list of group names to the fields of `Member`, which stores the `default` group separately. */
export const membershipOf = (groups: readonly string[]): { groups: string[]; isInDefaultGroup: boolean } => ({
  groups: groups.filter((group) => group !== 'default'),
  isInDefaultGroup: groups.includes('default'),
});

export function postGroups({ cluster: { world }, body }: SimRequest): SimResponse {
  const group = z.object({ ...Group.shape, name: z.string().min(1) }).safeParse(body).data;
  if (group === undefined) return failure(400, 'No name provided');
  if (world.groups.has(group.name)) return failure(409, 'The record already exists');
  const written = writeGroup(world, group.name, group.description ?? '', group.members ?? []);
  return written.httpStatus === 200
    ? created(null, `/1.0/cluster/groups/${encodeURIComponent(group.name)}`)
    : written;
}

/** `PUT /1.0/cluster/groups/{name}` replaces a group. Omitted fields are cleared. */
export const putGroup = (request: SimRequest): SimResponse => updateGroup(request, false);

/** `PATCH /1.0/cluster/groups/{name}` updates a group. Omitted fields keep their values. */
export const patchGroup = (request: SimRequest): SimResponse => updateGroup(request, true);

function updateGroup(
  { cluster: { world }, params, body, ifMatch }: SimRequest,
  isPatch: boolean,
): SimResponse {
  const current = apiGroups(world).find(({ name }) => name === params[0]);
  if (!current) return failure(404, world.version.groupNotFoundError);
  const mismatch = etagMismatch(ifMatch, current);
  if (mismatch) return mismatch;
  const given = Group.safeParse(body).data;
  if (!given) return failure(400, 'json: cannot unmarshal');
  const base = isPatch ? current : { description: '', members: [] };
  const members = given.members ?? base.members;
  const count = current.members.length;
  if (isPatch && world.version.patchesOnlyGroupsOfOne && count !== 1) {
    return count === 0
      ? failure(404, 'NodeClusterGroup not found')
      : failure(500, `Query deleted ${count} NodeClusterGroup rows instead of 1`);
  }
  return writeGroup(world, current.name, given.description ?? base.description, members);
}

/** `DELETE /1.0/cluster/groups/{name}` deletes a group, which must be empty. */
export function deleteGroup({ cluster: { world, events }, params }: SimRequest): SimResponse {
  const name = params[0] ?? '';
  if (name === 'default') return failure(403, "The 'default' cluster group cannot be deleted");
  if (!world.groups.has(name)) return failure(404, world.version.groupNotFoundError);
  if (world.members().some(({ groups }) => groups.includes(name)))
    return failure(400, 'Only empty cluster groups can be removed');
  world.groups.delete(name);
  events.lifecycle('cluster-group-deleted', `/1.0/cluster/groups/${name}`, world.actor());
  return success({});
}
