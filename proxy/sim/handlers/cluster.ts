import { z } from 'zod';
import { apiGroups, apiMember, memberState, settingsOf } from '../api-member.ts';
import { accepted, failure, memberNotFound, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { rejectionOf } from '../evacuation/rejection.ts';
import { forwardTo } from '../forwarding.ts';
import { guestRamOn } from '../instances/limits.ts';
import { requestorOf } from '../lifecycle.ts';
import { maintain } from '../maintenance.ts';
import type { Member } from '../member.ts';
import { listOf } from '../request.ts';
import type { SimRequest } from '../request.ts';
import { whenPoolsRespond } from '../storage/hung.ts';
import { memberConfigOf } from '../storage/member-config.ts';
import { tokenContext, joinToken } from '../tokens.ts';

export function getCluster({ cluster, member }: SimRequest): SimResponse {
  const metadata = {
    server_name: cluster.world.isClustered ? member.name : '',
    enabled: cluster.world.isClustered,
    member_config: memberConfigOf(cluster.pools.list(), cluster.world.version),
  };
  return success(metadata, metadata);
}

/**
 * `GET /1.0/cluster/members` lists members in the order in which they joined. Like LXD, it ignores the
 * `filter` parameter.
 */
export function getMembers(request: SimRequest): SimResponse {
  const { world, clock } = request.cluster;
  const nowMs = clock.nowMs();
  return listOf(request, '/1.0/cluster/members', world.members(), (member) =>
    apiMember(world, member, nowMs),
  );
}

export function getMember(request: SimRequest): SimResponse {
  const { world, clock } = request.cluster;
  const subject = subjectOf(request);
  return subject
    ? success(apiMember(world, subject, clock.nowMs()), settingsOf(world, subject))
    : failure(404, world.version.unknownMemberError);
}

/** `GET /1.0/cluster/members/{name}/state`, forwarded to that member. */
export async function getMemberState(request: SimRequest): Promise<SimResponse> {
  const subject = subjectOf(request);
  if (!subject) return memberNotFound();
  const { world, clock, seed, pools, instances } = request.cluster;
  return forwardTo(subject, request, (member) => {
    // The server reads the uptime and the load before the pools.
    const state = memberState(member, clock.nowMs(), {
      seed,
      version: world.version,
      pools,
      guestBytes: guestRamOn(member, instances.list(), seed),
    });
    return whenPoolsRespond(pools.list(), member, request.cluster, () => success(state));
  });
}

const Maintenance = z.object({
  action: z.string().catch(''),
  mode: z.string().catch(''),
  force: z.boolean().catch(false),
});

/**
 * `POST /1.0/cluster/members/{name}/state` evacuates or restores a member. The request is forwarded to that
 * member.
 */
export async function postMemberState(request: SimRequest): Promise<SimResponse> {
  const { body, cluster } = request;
  const subject = subjectOf(request);
  if (!subject) return memberNotFound();
  const { action, mode, force } = Maintenance.catch({ action: '', mode: '', force: false }).parse(body);
  if (action !== 'evacuate' && action !== 'restore') return failure(400, `Unknown action "${action}"`);
  const client = requestorOf(request.client, cluster.world.version);
  return forwardTo(subject, request, () => {
    const rejection = rejectionOf(action, subject, cluster, force);
    if (rejection) return failure(rejection.status, rejection.message);
    return accepted(maintain(action, subject, cluster, { mode, client }));
  });
}

function subjectOf({ cluster, params }: SimRequest): Member | undefined {
  const subject = cluster.world.find(params[0] ?? '');
  return subject?.removed ? undefined : subject;
}

/** A join token request accepts any `server_name`, including a missing one. */
const Join = z.object({ server_name: z.string().catch('') }).catch({ server_name: '' });

/** `POST /1.0/cluster/members` with `{"server_name": NAME}` creates a join token. */
export function postMembers(request: SimRequest): SimResponse {
  const { world } = request.cluster;
  const { server_name } = Join.parse(request.body);
  const isTaken = world.members().some(({ name }) => name === server_name);
  return isTaken && world.version.name !== 'lxd-5.0'
    ? failure(500, `The cluster already has a member with name: ${server_name}`)
    : accepted(joinToken(server_name, tokenContext(request)));
}

export const getGroups = (request: SimRequest): SimResponse =>
  listOf(request, '/1.0/cluster/groups', apiGroups(request.cluster.world));

export function getGroup({ cluster, params }: SimRequest): SimResponse {
  const { world } = cluster;
  const group = apiGroups(world).find(({ name }) => name === params[0]);
  return group ? success(group, group) : failure(404, world.version.groupNotFoundError);
}
