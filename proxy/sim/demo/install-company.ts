import { isUp } from '../instances/instance.ts';
import { hashOf } from '../random.ts';
import type { Cluster } from '../request.ts';
import { COMPANY } from './company.ts';
import { DAY_MS } from './time.ts';
import { hostUsageOf, poolBytesOf } from './totals.ts';
import { workloadOf } from './workloads.ts';

/** Leaves room to grow, so that no root disk is nearly full. */
const quotaOf = (sizeGB: number): string => `${Math.ceil(sizeGB / 12) * 20}GiB`;

/** Creates the company's instances, and makes the hosts and pools report the sum of their usage. */
export function installCompany(
  { instances, pools, world }: Pick<Cluster, 'instances' | 'pools' | 'world'>,
  startedAtMs: number,
): void {
  for (const each of COMPANY) {
    const { project, name, type, pool, description, limits, sizeGB, job } = each;
    const member = world.find(each.member);
    if (member === undefined) throw new RangeError(`${name} is on the unknown member ${each.member}`);
    const config = {
      'limits.cpu': String(limits.cpu),
      'limits.memory': `${limits.memoryGiB}GiB`,
      'cluster.evacuate': pool === 'local' ? 'stop' : 'migrate',
      ...(job !== null && { 'boot.autostart': 'true' }),
    };
    const devices = { root: { path: '/', pool, size: quotaOf(sizeGB), type: 'disk' } };
    const created = instances.update(
      instances.create({ project, name, type, pool, member, config, devices }),
      {
        description,
        createdAtMs: startedAtMs - (60 + (hashOf(name) % 600)) * DAY_MS,
        workload: workloadOf(each, startedAtMs),
      },
    );
    if (job !== null) instances.setStatus(created, 'Running');
  }
  for (const member of world.members()) {
    member.usageAt = (atMs) =>
      hostUsageOf(
        instances.list().filter((each) => each.memberId === member.id && isUp(each)),
        atMs,
        atMs,
      );
  }
  pools.usedBytesAt = (pool, { id }, atMs) => poolBytesOf(instances.list(), pool, id, atMs);
}
