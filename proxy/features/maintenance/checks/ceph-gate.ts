/** The gate that waits for Ceph to recover from the previous member's turn. */
import { readCeph } from '../../../core/cluster/ceph/managers.ts';
import type { Cluster } from '../../../core/cluster/cluster.ts';
import { CEPH_INTERVAL_MS } from '../../../core/cluster/sensors/ceph-sensor.ts';
import { nameList } from '../../../core/domain/problems/phrases.ts';
import type { CephReading } from '../../../core/domain/resources/ceph.ts';
import type { Result } from '../../../core/util/result.ts';
import type { ClusterSnapshot, Member } from '../../../core/wire/snapshot.ts';
import type { GateResult } from './types.ts';
import { isOpenProblem } from '../../../core/domain/problems/record.ts';
import type { Gate } from '../../../core/wire/maintenance-run.ts';
import { clauseOf, predicateOf } from '../../../core/domain/problems/describe.ts';

const GATE = { id: 'ceph', label: 'Ceph is clean' };
/** A manager serves cached metrics, and the reports of the OSDs in them are a few seconds older still. */
const MAX_READING_AGE_MS = 2 * CEPH_INTERVAL_MS;

const returnedAtMs = ({ disruption }: Member): number => disruption?.outage?.backAtMs ?? -Infinity;

const failed = (cause: string, message: string): GateResult => ({
  ...GATE,
  state: 'failed',
  canRecover: true,
  causes: [`${cause} ceph`],
  message,
});

/** All pools count, because the member's OSDs also hold the data of Ceph's other clients. */
export function judgeCeph(
  reading: Result<CephReading, string>,
  members: readonly Member[],
  requestedAtMs: number,
): GateResult {
  if (!reading.ok)
    return {
      ...failed('no-response', `No manager reports the health of Ceph: ${reading.error}.`),
      state: 'unknown',
    };
  const { pools, downOsds, checks } = reading.value;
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
  const recent = members.find((member) => requestedAtMs - returnedAtMs(member) < MAX_READING_AGE_MS);
  if (recent !== undefined)
    return {
      ...failed(
        'outdated',
        `Ceph's latest report can be from before ${recent.server_name} returned. Wait for the next one.`,
      ),
      state: 'unknown',
    };
  return { ...GATE, state: 'passed', message: 'All placement groups are clean.' };
}

/** Resolves to no gate if the cluster has no `ceph` section. */
export async function cephGates(cluster: Cluster, now: () => number): Promise<GateResult[]> {
  const config = cluster.monitoring()?.ceph;
  if (config === undefined) return [];
  const requestedAtMs = now();
  const reading = await readCeph(config);
  return [judgeCeph(reading, cluster.view().snapshot.members, requestedAtMs)];
}

/** While a member is ready, the effects of its own downtime are notices. Any other fault withdraws the advice. */
export function cephRebootGates({ problems = [] }: ClusterSnapshot): Gate[] {
  const fault = problems.find(
    (each) => each.code === 'ceph-health' && each.level !== 'notice' && isOpenProblem(each),
  );
  if (fault === undefined) return [];
  const cause =
    fault.level === 'critical' ? 'critical' : fault.params.id === 'unread' ? 'no-response' : 'unclean';
  const message = `${clauseOf([fault], predicateOf(fault, 'present'))}.`;
  return [{ ...GATE, state: 'failed', causes: [`${cause} ceph`], message }];
}
