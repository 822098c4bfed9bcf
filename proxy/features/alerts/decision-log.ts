/** Logs why a problem did or did not open an incident, and why a channel did or did not get a message. */

import type { FastifyBaseLogger } from 'fastify';
import { whyNoFault } from '#core/domain/problems/interval.ts';
import { isOpenProblem } from '#core/domain/problems/record.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { type Decision, aboutIncident, isActedOn } from './model/decisions.ts';
import type { IncidentTransition } from './model/engine.ts';

export type DecisionLog = (snapshot: ClusterSnapshot, transition: IncidentTransition) => void;

/** The engine does not look at a problem that is no fault, unless it takes the place of its cause. */
function ignoredIn({ problems = [] }: ClusterSnapshot, { state }: IncidentTransition): Decision[] {
  const tracked = new Set(
    state.problems.flatMap(({ key, isOpen, status }) => (isOpen || status === 'present' ? key : [])),
  );
  return problems.flatMap((record) => {
    const reason = isOpenProblem(record) && !tracked.has(record.key) ? whyNoFault(record) : null;
    return reason === null ? [] : aboutIncident(record.key, reason);
  });
}

/** The engine decides once a second, so a silence is logged only when its reason changes. */
export function createDecisionLog(log: Pick<FastifyBaseLogger, 'debug' | 'level'>): DecisionLog {
  const lastByCluster = new Map<string, ReadonlyMap<string, Decision>>();
  return (snapshot, transition) => {
    if (log.level !== 'debug' && log.level !== 'trace') return;
    const { cluster } = transition.state;
    const decisions = [...transition.decisions, ...ignoredIn(snapshot, transition)];
    const current = new Map(decisions.map((each) => [`${each.about} ${each.subject}`, each]));
    for (const [id, { about, subject, reason }] of current) {
      const acts = isActedOn(reason);
      if (!acts && lastByCluster.get(cluster)?.get(id)?.reason === reason) continue;
      const fields =
        about === 'incident' ? { problem: subject, opens: acts } : { channel: subject, sends: acts };
      log.debug({ cluster, ...fields, reason }, 'decision');
    }
    lastByCluster.set(cluster, current);
  };
}
