/** Advice on making the cluster more resilient. Findings never change the verdict. */

import { productName } from '#core/domain/members/member-status.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { clientOf, commandWithName } from '#core/domain/text/shell.ts';
import type { FailureScenario, ResilienceFinding } from '../wire/resilience.ts';
import type { IndexedCluster } from './cluster.ts';
import { leaderCrashFindings } from './leader-crash.ts';
import { describeOverload } from './sentences.ts';
import { strandedFindings } from './stranded.ts';
import type { PoolGrowth, ResilienceMember } from './types.ts';

const POOL_HORIZON_DAYS = 14;

const namesOf = (members: readonly ResilienceMember[]): string[] =>
  members.map(({ server_name }) => server_name);

/** `failures` are the scenarios of single members. */
export const listFindings = (
  cluster: IndexedCluster,
  failures: readonly FailureScenario[],
): ResilienceFinding[] => [
  ...removedHealingFindings(cluster),
  ...leaderCrashFindings(cluster, failures),
  ...voterFindings(cluster),
  ...strandedFindings(cluster),
  ...overloadFindings(cluster, failures),
  ...versionFindings(cluster),
  ...poolFindings(cluster),
];

function removedHealingFindings({ expectsRemovedHealing, server }: IndexedCluster): ResilienceFinding[] {
  if (!expectsRemovedHealing) return [];
  return [
    {
      code: 'healing-removed',
      members: [],
      text: `${productName(server)} ${server.version} no longer heals, although Rollcall's configuration has "healing: on". The instances of a failed member stay down.`,
      fix: 'Plan to move the instances of a failed member yourself, and remove "healing" from the configuration.',
      command: null,
    },
  ];
}

function voterFindings({ members, server }: IndexedCluster): ResilienceFinding[] {
  const voters = members.filter(({ vote }) => vote !== null);
  const [first, second] = voters;
  if (first === undefined || second === undefined) return [];
  // Without failure domains, nothing says which members would fail together.
  if (members.every(({ failureDomain }) => failureDomain === 'default')) return [];
  const domain = first.failureDomain;
  if (voters.some(({ failureDomain }) => failureDomain !== domain)) return [];
  const hasOtherDomains = members.some(({ failureDomain }) => failureDomain !== domain);
  return [
    {
      code: 'voters-in-one-domain',
      members: namesOf(voters),
      text: `All ${voters.length} voters are in failure domain ${domain}. If it fails, quorum is lost.`,
      fix: hasOtherDomains
        ? 'Spread the voters over three failure domains: move their hosts, or correct failure_domain if it is wrong.'
        : 'Place the members in at least three racks or power zones, and set failure_domain on each member.',
      command: commandWithName(clientOf(server.product), ['cluster', 'edit'], first.server_name),
    },
  ];
}

function overloadFindings(
  cluster: IndexedCluster,
  failures: readonly FailureScenario[],
): ResilienceFinding[] {
  const causes = failures
    .flatMap(({ name, outcomes }) => {
      const [overload] = outcomes.flatMap(({ overloads }) => overloads);
      return overload === undefined ? [] : { name, overload };
    })
    .toSorted((a, b) => b.overload.share - a.overload.share);
  const [worst, ...others] = causes;
  if (worst === undefined) return [];
  const condition = cluster.healing.state === 'on' ? '' : ' and healing is on';
  const more =
    others.length === 0
      ? ''
      : ` The loss of ${nameList(others.map(({ name }) => name))} can also overload a member.`;
  return [
    {
      code: 'overload',
      members: causes.map(({ name }) => name),
      text: `If ${worst.name} fails${condition}, ${describeOverload(worst.overload)}.${more}`,
      fix: `Add ${worst.overload.hugePages ? 'huge pages' : 'memory'} or a member, lower limits.memory, or move large instances off ${worst.name}. The server chooses targets by instance count and ignores memory.`,
      command: null,
    },
  ];
}

/** Describes the values that members report, most common first. Returns null if they agree. */
function differences(
  members: readonly ResilienceMember[],
  valueOf: (member: ResilienceMember) => string | null,
): { minority: string[]; list: string } | null {
  const known = members.filter((member) => valueOf(member));
  const groups = [...Map.groupBy(known, valueOf)].toSorted(([, a], [, b]) => b.length - a.length);
  if (groups.length < 2) return null;
  return {
    minority: groups.slice(1).flatMap(([, group]) => namesOf(group)),
    list: groups.map(([value, group]) => `${value} on ${nameList(namesOf(group))}`).join('; '),
  };
}

function versionFindings({ members, server }: IndexedCluster): ResilienceFinding[] {
  const kernels = differences(members, ({ kernel }) => kernel);
  const versions = differences(members, ({ serverVersion }) => serverVersion);
  const findings: ResilienceFinding[] = [];
  if (kernels !== null)
    findings.push({
      code: 'mixed-kernels',
      members: kernels.minority,
      text: `Members run different kernels: ${kernels.list}.`,
      fix: 'Install the same kernel on every member, and reboot them one at a time with rolling maintenance.',
      command: null,
    });
  if (versions !== null)
    findings.push({
      code: 'mixed-versions',
      members: versions.minority,
      text: `Members run different ${productName(server)} versions: ${versions.list}.`,
      fix: 'Upgrade all members to the same version together. An upgraded member can stay blocked until the others follow.',
      command: null,
    });
  return findings;
}

const daysLeft = ({ usedBytes, totalBytes, bytesPerDay }: PoolGrowth): number =>
  Math.max(0, totalBytes - usedBytes) / bytesPerDay;

/** The most urgent comes first. */
export const fillingPoolsOf = (poolGrowth: readonly PoolGrowth[]): PoolGrowth[] =>
  poolGrowth
    .filter((each) => each.bytesPerDay > 0 && each.totalBytes > 0 && daysLeft(each) <= POOL_HORIZON_DAYS)
    .toSorted((a, b) => daysLeft(a) - daysLeft(b));

export const describeTimeLeft = (pool: PoolGrowth): string =>
  daysLeft(pool) < 1 ? 'within a day' : `in about ${counted(Math.round(daysLeft(pool)), 'day')}`;

/** Returns one finding for each pool. */
function poolFindings({ poolGrowth, server, isStandalone }: IndexedCluster): ResilienceFinding[] {
  return [...Map.groupBy(fillingPoolsOf(poolGrowth), ({ pool }) => pool)].flatMap(([pool, group]) => {
    const [first] = group;
    if (first === undefined) return [];
    const members = group.flatMap(({ member }) => member ?? []);
    const where = first.member === null ? '' : ` on ${first.member}`;
    const more =
      members.length > 1
        ? ` It will also be full within ${POOL_HORIZON_DAYS} days on ${nameList(members.slice(1))}.`
        : '';
    const target = first.member === null || isStandalone ? [] : ['--target', first.member];
    return {
      code: 'pool-filling',
      members,
      text: `Pool ${pool}${where} will be full ${describeTimeLeft(first)} at its current growth.${more}`,
      fix: 'Enlarge the pool, or delete unused snapshots, images and volumes.',
      command: commandWithName(clientOf(server.product), ['storage', 'info', ...target], pool),
    };
  });
}
