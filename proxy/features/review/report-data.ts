import type { RangeHistory } from '#core/domain/summary/summary.ts';
import type { Interruption } from '#core/history/read/transitions.ts';
import type { Digest } from '#core/wire/digest.ts';
import type { IncidentResponse } from '#core/wire/incident.ts';
import type { LeadUpResponse } from '#core/wire/lead-up.ts';
import type { IncidentMoments } from '#core/wire/review.ts';
import type { ClusterIdentity } from '#core/wire/snapshot.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import type { CapacityGrowth } from './capacity-growth.ts';
import type { Findings } from './findings.ts';
import type { IncidentChanges } from './lead-up/change-line.ts';
import type { RangeChanges } from './range-changes.ts';
import type { Visibility } from './visibility.ts';

/** The changes are read only for the review and the Markdown report of an incident. */
export type Report = Partial<IncidentChanges> & {
  cluster: ClusterIdentity;
  fromMs: number;
  toMs: number;
  /** A valid IANA time zone, such as `Europe/Berlin`. */
  zone: string;
  rangeHistory: RangeHistory;
  /** Whether older entries were omitted because there are too many. */
  cut: boolean;
  /** Set if those were only events, which a Markdown report takes from entries. */
  hasAllChanges?: boolean;
  /** The verdicts at the start and end of the range. Null if recording had not started. */
  start: Verdict | null;
  end: Verdict | null;
  findings: Findings;
  /** Read only for the chart of a review and the downtimes in a Markdown report. */
  interruptions?: Interruption[];
  /** The incident that the range belongs to, or null for a report of a time range. */
  incident: IncidentResponse | null;
  /** Set for an incident. */
  moments?: IncidentMoments;
  /** Read only for an incident and for a review. */
  visibility?: Visibility;
  /** Read only for a Markdown report. */
  rangeChanges?: RangeChanges;
  /** Read only for the Markdown report of an incident. */
  leadUp?: LeadUpResponse;
  /** Read only for the Markdown report of a range that has begun. The digest's paths are relative to `rootUrl`. */
  overview?: { digest: Digest; capacity: CapacityGrowth; rootUrl: string };
  rollCallIntervalMs: number;
  probeIntervalMs: number;
  /** Absolute links to the matching dashboard pages. */
  links: readonly { label: string; url: string }[];
  madeAtMs: number;
};
