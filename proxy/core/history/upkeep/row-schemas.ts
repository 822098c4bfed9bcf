/** Finds the schema of a row by its kind. A kind without a schema may come from a newer version. */

import type * as z from 'zod/mini';
import { LEADER_LANE, VERDICT_LANE, memberOfInstanceKind, memberOfLane } from '../facts.ts';
import { StoredActionRun } from '../stored/action-run.ts';
import {
  DIGEST_KIND,
  RECURRING_SILENCE_KIND,
  STATE_KIND,
  StoredAcknowledgment,
  StoredAlert,
  StoredChannelStatus,
  StoredClusterState,
  StoredDigestTimes,
  StoredMessage,
  StoredRecurringSilence,
  StoredSilence,
} from '../stored/alert-records.ts';
import { FrameFact, ShutdownFact, SlowPollsFact, WatchFact } from '../stored/cluster.ts';
import { HardwareFact } from '../stored/hardware.ts';
import {
  ALIAS_KIND,
  IMPACT_KIND,
  INCIDENT_KIND,
  PastIncident,
  StoredAlias,
  StoredDelivery,
  StoredImpact,
  StoredIncidentSummary,
  deliveryKind,
  summaryKind,
} from '../stored/incident-records.ts';
import { InstanceProblemFact, StoredDismissal } from '../stored/instance-problem.ts';
import { AddressesFact, InstanceFact } from '../stored/instance.ts';
import { LeaderLane, MemberLane, VerdictLane } from '../stored/lanes.ts';
import {
  LATEST_RUN_KIND,
  LOST_RUN_KIND,
  StoredDowntime,
  StoredLostRun,
  StoredMaintenanceRun,
  downtimeKind,
  finishedRunKind,
} from '../stored/maintenance-run.ts';
import { CountsFact, HostFact, MemberFact, PoolsFact, ServerFact } from '../stored/member.ts';
import { NOTE_SUBMISSION_KIND, StoredNoteSubmission } from '../stored/note-submission.ts';
import { PlacementFact } from '../stored/placement.ts';
import { ProblemFact } from '../stored/problem.ts';
import { InstanceStateFact } from '../stored/transitions.ts';
import { VolumeFact } from '../stored/volume.ts';
import { WarningFact } from '../stored/warning.ts';
import { StoredWatchChoice, WATCH_CHOICE_KIND } from '../stored/watch-choice.ts';

const FACTS = new Map<string, z.ZodMiniType>([
  ['frame', FrameFact],
  ['rings', SlowPollsFact],
  ['watch', WatchFact],
  ['shutdown', ShutdownFact],
  ['member', MemberFact],
  ['host', HostFact],
  ['pools', PoolsFact],
  ['counts', CountsFact],
  ['server', ServerFact],
  ['hardware', HardwareFact],
  ['instance-problem', InstanceProblemFact],
  ['problem', ProblemFact],
  ['instance-state', InstanceStateFact],
  ['addresses', AddressesFact],
  ['volume', VolumeFact],
  ['placement', PlacementFact],
  ['warning', WarningFact],
]);

export function factSchema(kind: string, name: string): z.ZodMiniType | undefined {
  if (memberOfInstanceKind(kind) !== null) return InstanceFact;
  if (kind !== 'lane') return FACTS.get(kind);
  if (name === LEADER_LANE) return LeaderLane;
  if (name === VERDICT_LANE) return VerdictLane;
  return memberOfLane(name) === null ? undefined : MemberLane;
}

const RECORDS = new Map<string, z.ZodMiniType>([
  [STATE_KIND, StoredClusterState],
  [INCIDENT_KIND, PastIncident],
  [IMPACT_KIND, StoredImpact],
  [ALIAS_KIND, StoredAlias],
  ['alert', StoredAlert],
  ['silence', StoredSilence],
  [RECURRING_SILENCE_KIND, StoredRecurringSilence],
  ['acknowledgment', StoredAcknowledgment],
  ['message', StoredMessage],
  ['firing', StoredMessage],
  ['channel-status', StoredChannelStatus],
  [DIGEST_KIND, StoredDigestTimes],
  ['action', StoredActionRun],
  [LATEST_RUN_KIND, StoredMaintenanceRun],
  [LOST_RUN_KIND, StoredLostRun],
  ['instance-dismissal', StoredDismissal],
  [WATCH_CHOICE_KIND, StoredWatchChoice],
  [NOTE_SUBMISSION_KIND, StoredNoteSubmission],
]);

export function recordSchema(kind: string): z.ZodMiniType | undefined {
  if (kind.startsWith(summaryKind(''))) return StoredIncidentSummary;
  if (kind.startsWith(finishedRunKind(''))) return StoredMaintenanceRun;
  if (kind.startsWith(downtimeKind(''))) return StoredDowntime;
  return kind.startsWith(deliveryKind('')) ? StoredDelivery : RECORDS.get(kind);
}
