/** Evaluates the conditions for evacuating a member, from freshly fetched data. */

import type { Cluster } from '#core/cluster/cluster.ts';
import type { Action, ActionPreview } from '#core/wire/action.ts';
import type { Failure, Member } from '#core/wire/snapshot.ts';
import { assess } from '#features/actions/preview/assess.ts';
import type { Context } from '#features/actions/preview/findings.ts';
import { assessAction, refusedPreview } from '#features/actions/preview/preview.ts';
import { quorumCauses } from './causes.ts';
import { cephGates } from './ceph-gate.ts';
import { gatingChecks, httpGate } from './http-gate.ts';
import { incidentGate, withStaleNames } from './incident-gate.ts';
import { readServer } from './member-reads.ts';
import { previewGates, unknownPreviewGates } from './preview-gates.ts';
import type { GateResult } from './types.ts';

type Survey = {
  members: readonly Member[];
  /** Set if the cluster's state could not be read, or the certificate may not evacuate members. */
  refusal: string | null;
  /** The error, if no member responded. */
  failure: Failure | null;
  assessMember(name: string): { gates: GateResult[]; evacuation: ActionPreview; warning?: string };
};

export async function evaluateGates(
  cluster: Cluster,
  member: string,
  now: () => number,
): Promise<GateResult[]> {
  return (await surveyCluster(cluster, [member], now)).assessMember(member).gates;
}

/** Whether it is worth checking again before pausing, for example while the previous member regains its vote. */
export const isSettling = (gates: readonly GateResult[]): boolean =>
  gates.some(({ state, isTransient }) => isTransient === true && (state === 'failed' || state === 'unknown'));

/** Operations end and votes return by themselves, but an incident needs an operator. */
export const clearsByItself = ({ id, canRecover, isTransient }: GateResult): boolean =>
  canRecover === true || (isTransient === true && id !== 'incident');

const evacuationOf = (member: string): Extract<Action, { kind: 'evacuate' }> => ({
  kind: 'evacuate',
  member,
  mode: 'auto',
});

/** Reads the cluster and runs the HTTP checks once, for all of `names`. */
export async function surveyCluster(
  cluster: Cluster,
  names: readonly string[],
  now: () => number,
): Promise<Survey> {
  const [first = '', ...others] = names;
  const [assessed, { failures, ownNames }, ceph, http] = await Promise.all([
    assessAction(cluster, evacuationOf(first), now, others),
    probeMembers(cluster),
    cephGates(cluster, now),
    Promise.all(gatingChecks(cluster).map(httpGate)),
  ]);
  const checks = [...ceph, ...http];
  const nowMs = now();
  const polled = cluster.view().snapshot;
  const read = assessed.ok ? assessed.value.context : undefined;
  const members = read?.snapshot.members ?? polled.members;
  const incident = (name: string): GateResult =>
    withStaleNames(incidentGate(name, polled, members, failures, nowMs), members, ownNames);

  if (!assessed.ok || read === undefined) {
    const refusal = assessed.ok
      ? (assessed.value.preview.refusal ?? 'The cluster could not be read.')
      : `The cluster could not be read: ${assessed.error.message}`;
    const assessMember: Survey['assessMember'] = (name) => ({
      gates: [incident(name), ...unknownPreviewGates(refusal), ...checks],
      evacuation: refusedPreview(refusal, nowMs),
    });
    return { members, refusal, failure: assessed.ok ? null : assessed.error, assessMember };
  }
  const context = withProbes(read, failures);
  // Unless polling sees the instance, its moved data directory looks like a restored backup.
  const afterward =
    polled.cluster.ownHost === undefined ? 'You may then have to resume the run.' : 'The run then continues.';
  return {
    members,
    refusal: null,
    failure: null,
    assessMember(name) {
      // A failed evacuation can leave the member Evacuated, and the run checks the gates again to repeat it.
      const assessment = assess({ ...evacuationOf(name), retry: true }, context);
      const absent = members.filter(
        ({ server_name, status }) =>
          server_name !== name && (failures.has(server_name) || status !== 'Online'),
      );
      const predicted = previewGates(name, assessment, context).map((gate) =>
        gate.id === 'quorum' && gate.state === 'failed' && gate.isTransient !== true
          ? { ...gate, causes: quorumCauses(absent) }
          : gate,
      );
      return {
        gates: [incident(name), ...predicted, ...checks],
        evacuation: { ...assessment.preview, fixed: assessed.value.preview.fixed },
        ...(assessment.ownHost?.weight === 'warning' && {
          warning: `${assessment.ownHost.text} ${afterward}`,
        }),
      };
    },
  };
}

/**
 * Returns the members that do not respond now, and the names that the others give themselves. The cluster takes 20 s
 * to report a dead member as Offline, and the last periodic probe can be seconds old.
 */
async function probeMembers(
  cluster: Cluster,
): Promise<{ failures: Map<string, Failure>; ownNames: Map<string, string> }> {
  const failures = new Map<string, Failure>();
  const ownNames = new Map<string, string>();
  await Promise.all(
    cluster.view().snapshot.members.map(async ({ server_name: name }) => {
      const server = await readServer(cluster, name);
      if (server.ok) ownNames.set(name, server.value.serverName);
      else failures.set(name, server.error);
    }),
  );
  return { failures, ownNames };
}

function withProbes(context: Context, failures: ReadonlyMap<string, Failure>): Context {
  const members = context.snapshot.members.map((member): Member => {
    const failure = failures.get(member.server_name) ?? null;
    const state = failure === null ? 'answering' : 'silent';
    return { ...member, probe: { ...member.probe, state, failure, observedAtMs: context.nowMs } };
  });
  return { ...context, snapshot: { ...context.snapshot, members } };
}
