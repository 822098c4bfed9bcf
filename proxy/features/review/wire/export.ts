import * as z from 'zod/mini';
import { RecordedChange } from '#core/wire/change.ts';
import { Note } from '#core/wire/history.ts';
import { IncidentResponse } from '#core/wire/incident.ts';
import { Occurrence } from '#core/wire/occurrence.ts';
import { ProblemPeriod } from '#core/wire/problem-period.ts';
import { AffectedInstance } from '#core/wire/review.ts';
import { StatusHistory } from '#core/wire/series.ts';
import { ClusterIdentity } from '#core/wire/snapshot.ts';
import { Verdict } from '#core/wire/verdict.ts';

/** Response to `GET /api/clusters/:cluster/export?format=json`. Lists are sorted oldest first. */
export const ExportResponse = z.object({
  cluster: ClusterIdentity,
  fromMs: z.number(),
  toMs: z.number(),
  madeAtMs: z.number(),
  /** True if older changes or events were omitted to limit the file size. `summary` still counts them. */
  cut: z.boolean(),
  /**
   * The cluster's health at the start and end of the time range. Null if recording had not started by then.
   */
  start: z.nullable(Verdict),
  end: z.nullable(Verdict),
  summary: z.array(z.string()),
  problems: z.array(ProblemPeriod),
  /** The status history of the members, the leader and the cluster. */
  trails: StatusHistory,
  changes: z.array(RecordedChange),
  events: z.array(Occurrence),
  notes: z.array(Note),
  instances: z.array(AffectedInstance),
  /** Set if the export is for one incident. */
  incident: z.exactOptional(IncidentResponse),
});
export type ExportResponse = z.infer<typeof ExportResponse>;
