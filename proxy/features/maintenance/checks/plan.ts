/** Builds the plan that an operator reviews before starting a run. */

import type { Cluster } from '#core/cluster/cluster.ts';
import type { MaintenanceCheck } from '#core/config/config.ts';
import { isLeader } from '#core/domain/database/roles.ts';
import { shapeOf } from '#core/domain/members/member-status.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { namesWithBe } from '#core/domain/problems/phrases.ts';
import { poolsOnCeph } from '#core/domain/resources/ceph.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { MaintenancePlan } from '#core/wire/maintenance-run.ts';
import type { Failure, LxdMember, Member, PoolTotal } from '#core/wire/snapshot.ts';
import { listNames } from '#features/actions/preview/findings.ts';
import { clearsByItself, surveyCluster } from './gates.ts';
import { outOfServiceWarnings } from './out-of-service.ts';

type Roles = Pick<LxdMember, 'server_name' | 'roles'>;

const leaderOf = (members: readonly Roles[]): string | undefined =>
  members.find(({ roles }) => isLeader(roles))?.server_name;

/** The leader goes last, so that the run causes only one election. The others keep their order. */
function leaderLast(names: readonly string[], members: readonly Roles[]): string[] {
  const leader = leaderOf(members);
  return names.toSorted((a, b) => Number(a === leader) - Number(b === leader));
}

export async function buildPlan(
  cluster: Cluster,
  names: readonly string[],
  now: () => number,
): Promise<Result<MaintenancePlan, Failure>> {
  const refused = (refusal: string) => ok({ observedAtMs: now(), refusal, members: [] });
  if (isStandalone(cluster.view().snapshot))
    return refused(
      'Rolling maintenance needs a cluster. A standalone server has no member to move instances to.',
    );
  const survey = await surveyCluster(cluster, names, now);
  if (survey.failure !== null) return err(survey.failure);
  const refusal = survey.refusal ?? validateSelection(names, survey.members);
  if (refusal !== null) return refused(refusal);
  const members = leaderLast(names, survey.members).map((name) => {
    const { gates, ...prediction } = survey.assessMember(name);
    const blocking = gates.filter(({ state }) => state !== 'passed');
    return {
      name,
      isLeader: name === leaderOf(survey.members),
      gates: gates.map(({ isTransient: _isTransient, ...gate }) => gate),
      wouldWait: blocking.length > 0 && blocking.every(clearsByItself),
      ...prediction,
    };
  });
  const { snapshot } = cluster.view();
  const monitoring = cluster.monitoring();
  const warnings = [
    ...outOfServiceWarnings(snapshot),
    ...(monitoring?.ceph ? [] : storageWarnings(snapshot.pools, monitoring?.maintenanceChecks)),
  ];
  return ok({ observedAtMs: now(), refusal: null, members, ...(warnings.length > 0 && { warnings }) });
}

function validateSelection(names: readonly string[], members: readonly Member[]): string | null {
  const existing = members.map(({ server_name }) => server_name);
  const unknown = [...new Set(names)].filter((name) => !existing.includes(name));
  if (unknown.length > 0)
    return `There is no member ${listNames(unknown)}. The members are ${listNames(existing)}.`;
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined) return `${duplicate} is selected more than once. Select each member once.`;
  const evacuated = members.filter(
    ({ server_name, status }) => names.includes(server_name) && shapeOf(status) === 'evacuated',
  );
  if (evacuated.length === 0) return null;
  const pronoun = evacuated.length === 1 ? 'it' : 'them';
  return `${namesWithBe(evacuated)} already evacuated. Restore ${pronoun} first, or leave ${pronoun} out of the run.`;
}

/** Rollcall cannot tell what a check tests, so any check of the whole cluster counts. */
export function storageWarnings(
  pools: readonly Pick<PoolTotal, 'name' | 'driver'>[],
  checks: readonly Pick<MaintenanceCheck, 'member'>[] = [],
): string[] {
  const names = poolsOnCeph({ pools });
  if (names.length === 0 || checks.some(({ member }) => member === undefined)) return [];
  return [
    `No check covers the Ceph ${names.length === 1 ? 'pool' : 'pools'} ${listNames(names)}, so the run does not wait for Ceph to recover between members. Add a ceph section to the cluster (docs/ceph.md).`,
  ];
}
