import { sleep } from '../core/util/clock.ts';
import { databaseFailure } from './database-failure.ts';
import { failure, memberNotFound } from './envelope.ts';
import type { SimResponse } from './envelope.ts';
import type { Member } from './member.ts';
import type { Cluster, SimRequest } from './request.ts';

/**
 * Forwards a request to the member `subject`. If that member is down or partitioned, the request fails after a delay. If it
 * is frozen, the request waits until it resumes. It also waits for a missing event connection, up to that delay.
 */
export async function forwardTo(
  subject: Member,
  { cluster, member }: SimRequest,
  respond: (subject: Member) => SimResponse | Promise<SimResponse>,
): Promise<SimResponse> {
  const { world, clock } = cluster;
  if (subject === member) return respond(subject);
  const timesOut =
    subject.power === 'down' ||
    subject.isPartitioned ||
    member.isPartitioned ||
    (subject.frozen && world.version.product === 'lxd' && world.isOverdue(subject));
  if (timesOut) await sleep(clock, world.timings.forwardErrorMs);
  if (timesOut || !(subject.frozen || subject.hasEventConnection || (await reconnects(subject, cluster))))
    return failure(world.version.forwardErrorStatus, 'Missing event connection with target cluster member');
  await whenServingMembers(subject, cluster);
  return { ...(await respond(subject)), forwardedTo: subject };
}

/** See `Connect` in lxd/cluster/connect.go. */
async function reconnects(subject: Member, { world, clock }: Cluster): Promise<boolean> {
  const { forwardErrorMs, secondMs } = world.timings;
  for (let waitedMs = 0; waitedMs < forwardErrorMs && !subject.hasEventConnection; waitedMs += secondMs)
    await sleep(clock, secondMs);
  return subject.hasEventConnection;
}

/** Forwards the request to the member in `?target=`, if any. Resolving the name requires the database. */
export async function forwardToTarget(
  request: SimRequest,
  respond: (subject: Member) => SimResponse | Promise<SimResponse>,
): Promise<SimResponse> {
  const target = request.query.get('target') ?? '';
  if (target === '') return respond(request.member);
  const { world } = request.cluster;
  const database = await world.waitForDatabase('usual', request.member);
  if (!database.ok) return databaseFailure(database.error, world.version);
  const subject = world.find(target);
  return !subject || subject.removed ? memberNotFound() : forwardTo(subject, request, respond);
}

/** Resolves once `subject` can serve other members, which a blocked path from clients does not prevent. */
export async function whenServingMembers(subject: Member, cluster: Cluster): Promise<void> {
  const { world, clock } = cluster;
  while (subject.isPathBlocked && subject.frozen) await sleep(clock, world.timings.secondMs);
  await (subject.isPathBlocked ? world.upgrades.whenServing(subject) : cluster.whenRunning(subject));
}
