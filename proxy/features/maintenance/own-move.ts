import type { Cluster } from '#core/cluster/cluster.ts';
import type { RollingRun } from './run.ts';

/** Whether the current step moves the instance that hosts Rollcall, which can copy the data directory. */
export function movesOwnInstance(run: RollingRun | null, cluster: Cluster | undefined): boolean {
  const own = cluster?.view().snapshot.cluster.ownHost?.instance;
  const member = run?.members.find(({ step }) => step === 'evacuating' || step === 'restoring');
  if (own === undefined || member === undefined) return false;
  const instance = cluster?.members.instances
    .lastKnown()
    .find(({ project, name }) => project === own.project && name === own.name);
  return member.name === (member.step === 'evacuating' ? instance?.location : instance?.evacuatedFrom);
}
