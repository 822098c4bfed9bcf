import type { TrackedProblem } from '../../../core/history/stored/incident-state.ts';
import type { Incident, LiveIncident } from '../../../core/wire/incident.ts';

type Handled = Pick<
  LiveIncident,
  'openProblems' | 'acknowledgedProblems' | 'silencedProblems' | 'clearedAcknowledgment'
>;

/** Lists the open, acknowledged and silenced problems of an incident, which the order of attention needs. */
export function handledOf(incident: Incident, tracked: readonly TrackedProblem[]): Handled {
  // A failed rack has hundreds of consequences, which would be sent with every list of clusters.
  const causes = tracked.filter(
    ({ isOpen, follows, subject }) => isOpen && (follows === null || subject.kind !== 'instance'),
  );
  const acknowledged = causes.flatMap(({ key, isAcknowledged }) => (isAcknowledged ? key : []));
  const silenced = causes.flatMap(({ key, isSilenced }) => (isSilenced ? key : []));
  const entry = incident.history.findLast(({ kind }) => kind === 'acknowledged');
  return {
    openProblems: causes.map(({ key }) => key),
    ...(acknowledged.length > 0 && { acknowledgedProblems: acknowledged }),
    ...(silenced.length > 0 && { silencedProblems: silenced }),
    ...(entry && incident.acknowledgment === null && { clearedAcknowledgment: entry.text }),
  };
}
