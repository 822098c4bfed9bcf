import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Incident, LiveIncident } from '#core/wire/incident.ts';

type Handled = Pick<LiveIncident, 'openProblems' | 'acknowledgedProblems' | 'clearedAcknowledgment'>;

/** Lists the open and the acknowledged problems of an incident, which the order of attention needs. */
export function handledOf(incident: Incident, tracked: readonly TrackedProblem[]): Handled {
  // A failed rack has hundreds of consequences, which would be sent with every list of clusters.
  const causes = tracked.filter(
    ({ isOpen, follows, subject }) => isOpen && (follows === null || subject.kind !== 'instance'),
  );
  const acknowledged = causes.flatMap(({ key, isAcknowledged }) => (isAcknowledged ? key : []));

  const entry = incident.history.findLast(({ kind }) => kind === 'acknowledged');
  return {
    openProblems: causes.map(({ key }) => key),
    ...(acknowledged.length > 0 && { acknowledgedProblems: acknowledged }),

    ...(entry && incident.acknowledgment === null && { clearedAcknowledgment: entry.text }),
  };
}
