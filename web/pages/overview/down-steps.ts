/** Chooses the next steps for lost quorum and members that are down. */
import { isDown } from '~domain/conditions.ts';
import { productName } from '~domain/members/member-status.ts';
import { namesOf } from '~domain/problems/phrases.ts';
import { type Diagnosis, diagnoseUnreachable } from '~domain/members/unreachable.ts';
import type { ClusterIdentity, ClusterSnapshot } from '~wire/snapshot.ts';
import type { Quorum } from '~wire/verdict.ts';
import { daemonServices } from '../../lib/cli.ts';
import type { NextStep } from './next-steps.ts';

const MANUALS = {
  lxd: 'https://documentation.ubuntu.com/lxd/latest/howto/cluster_recover/',
  incus: 'https://linuxcontainers.org/incus/docs/main/howto/cluster_recover/',
} as const;

/**
 * For permanently lost voters this only links to the manual, because the recovery commands depend on how many
 * voters remain and are harmful while the others are running.
 */
const recoveryOf = (
  cluster: ClusterIdentity,
  { voters, needed }: Quorum,
): NonNullable<NextStep['recovery']> => ({
  text: `The database recovers automatically once ${needed} of ${voters} voters are up. Only if they are permanently lost, see`,
  label: `How to recover a cluster (${productName(cluster)} documentation)`,
  url: MANUALS[cluster.product ?? 'lxd'],
});

/** The step for lost quorum when no member is known to be down. */
const START_MEMBERS: NextStep = {
  key: 'quorum',
  text: 'Start the members that are down.',
  members: [],
  subjects: [],
  commands: [],
};

function daemonStep(diagnosis: Diagnosis, cluster: ClusterIdentity, limit: number): NextStep {
  const { cause, members, finding, advice } = diagnosis;
  const isHostUp = cause === 'daemon-down' || cause === 'daemon-down-idle';
  return {
    key: `down/${cause}`,
    text: `${namesOf(members)}: ${advice}`,
    detail: finding,
    down: members.slice(0, limit),
    members: members.map(({ server_name }) => server_name),
    subjects: [],
    commands: daemonServices(cluster.product).map(({ installation, start, status }) => ({
      description: installation === null ? 'On the host' : `On the host (${installation})`,
      command: isHostUp ? start : status,
    })),
  };
}

/** `limit` applies to the members whose instances a step lists. */
export function downSteps(
  snapshot: ClusterSnapshot,
  quorum: Quorum,
  nowMs: number,
  limit: number,
): NextStep[] {
  const { cluster, members } = snapshot;
  const down = members.filter((member) => isDown(member, snapshot, nowMs));
  const daemonSteps = diagnoseUnreachable(down, snapshot, nowMs).map((each) =>
    daemonStep(each, cluster, limit),
  );
  // Starting the members is what restores quorum, so lost quorum gets no step of its own.
  const [first = START_MEMBERS, ...others] = daemonSteps;
  return quorum.state === 'lost'
    ? [{ ...first, recovery: recoveryOf(cluster, quorum) }, ...others]
    : daemonSteps;
}
