import type { ActivityRow } from '~wire/activity.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';

/** The history of a time range, plus live data. `live` is null if the range does not extend to now. */
export type EventSources = {
  /** Empty unless the view lists or draws them. */
  entries: readonly ActivityRow[];
  changes: readonly RecordedChange[];
  occurrences: readonly Occurrence[];
  incidents?: readonly IncidentSummary[] | undefined;
  /** A later version of an occurrence replaces an earlier one. */
  problems?: readonly ProblemRecord[];
  runs?: readonly MaintenanceRun[] | undefined;
  live:
    | (Pick<ClusterView, 'changes'> &
        Pick<ClusterSnapshot, 'operations' | 'warnings' | 'members' | 'actions'>)
    | null;
};
