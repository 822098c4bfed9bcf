/** The gate that waits for Ceph to recover from the previous member's turn. */

import { type CephState, isLate, nextCephState } from '#core/cluster/ceph/collections.ts';
import { readCeph } from '#core/cluster/ceph/managers.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import { clauseOf, predicateOf } from '#core/domain/problems/describe.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { isOpenProblem } from '#core/domain/problems/record.ts';
import type { Gate } from '#core/wire/maintenance-run.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { GateResult } from './types.ts';

const GATE = { id: 'ceph', label: 'Ceph is clean' };

const returnedAtMs = ({ disruption }: Member): number => disruption?.outage?.backAtMs ?? -Infinity;

const failed = (cause: string, message: string): GateResult => ({
  ...GATE,
  state: 'failed',
  canRecover: true,
  causes: [`${cause} ceph`],
  message,
});

const unknown = (cause: string, message: string): GateResult => ({
  ...failed(cause, message),
  state: 'unknown',
});

/** All pools count, because the member's OSDs also hold the data of Ceph's other clients. */
export function judgeCeph(state: CephState, members: readonly Member[]): GateResult {
  const { status, collections } = state;
  if (status.is === 'failed')
    return unknown('no-response', `No manager reports the health of Ceph: ${status.error}.`);
  if (isLate(state))
    return unknown('no-response', 'The next report of Ceph is late. If this lasts, check "ceph status".');
  const latest = status.is === 'read' ? collections.at(-1) : undefined;
  if (latest === undefined)
    return unknown('outdated', "The age of Ceph's latest report is unknown. Wait for the next one.");
  const { pools, downOsds, checks } = latest.reading;
  const unclean = pools.filter(({ isClean }) => !isClean).map(({ name }) => name);
  if (unclean.length > 0)
    return failed(
      'unclean',
      `Ceph has placement groups that are not clean in ${nameList(unclean)}. Wait until it has recovered.`,
    );
  if (downOsds.length > 0 || checks.some(({ name }) => name === 'MON_DOWN'))
    return failed(
      'daemon-down',
      'An OSD or a monitor of Ceph is down. Start it, or wait until it has started.',
    );
  const recent = members.find((member) => returnedAtMs(member) > (latest.beganAfterMs ?? -Infinity));
  if (recent !== undefined)
    return unknown(
      'outdated',
      `Ceph's latest report can be from before ${recent.server_name} returned. Wait for the next one.`,
    );
  return { ...GATE, state: 'passed', message: 'All placement groups are clean.' };
}

/** Resolves to no gate if the cluster has no `ceph` section. */
export async function cephGates(cluster: Cluster, now: () => number): Promise<GateResult[]> {
  const config = cluster.monitoring()?.ceph;
  if (config === undefined) return [];
  const requestedAtMs = now();
  const before = cluster.ceph();
  const state = nextCephState(before, { requestedAtMs, responses: await readCeph(config) });
  return [judgeCeph(state, cluster.view().snapshot.members)];
}

/** While a member is ready, the effects of its own downtime are notices. Any other fault withdraws the advice. */
export function cephRebootGates({ problems = [] }: ClusterSnapshot): Gate[] {
  const faults = problems.filter(
    (each) => each.code === 'ceph-health' && each.level !== 'notice' && isOpenProblem(each),
  );
  const fault = faults.find(({ level }) => level === 'critical') ?? faults[0];
  if (fault === undefined) return [];
  const cause =
    fault.level === 'critical' ? 'critical' : fault.params.id === 'unread' ? 'no-response' : 'unclean';
  const message = `${clauseOf([fault], predicateOf(fault, 'present'))}.`;
  return [{ ...GATE, state: 'failed', causes: [`${cause} ceph`], message }];
}
