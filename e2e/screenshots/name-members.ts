import type { TestCluster } from '../clusters/cluster.ts';

const MEMBERS = [
  { name: 'alder', failureDomain: 'hall-a', description: 'Rack A2', groups: ['general'] },
  { name: 'birch', failureDomain: 'hall-b', description: 'Rack B1', groups: ['general'] },
  { name: 'cedar', failureDomain: 'hall-c', description: 'Rack C4, two graphics cards', groups: ['gpu'] },
];

/** Gives the members realistic names and locations. LXD 5.0 uses the old name until it is restarted. */
export async function nameMembers(cluster: TestCluster): Promise<void> {
  for (const [index, name] of [...cluster.memberNames].entries()) {
    const member = MEMBERS[index];
    if (member === undefined) return;
    await cluster.rename(name, member.name);
    await cluster.setFailureDomain(member.name, member.failureDomain);
    await cluster.setDescription(member.name, member.description);
    await cluster.setGroups(member.name, member.groups);
    await cluster.stop(member.name);
    await cluster.start(member.name);
    await cluster.leader();
  }
}
