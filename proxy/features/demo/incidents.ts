/** Derives the demo's past incidents and their notifications by running the incident engine over its history. */

import { DEFAULT_ALERTS } from '#core/config/options/alerts.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import type { StoredRecord } from '#core/history/store.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { deliveryOf } from '../alerts/delivery-log.ts';
import {
  type Context,
  type IncidentTransition,
  acknowledge,
  initialState,
  step,
} from '../alerts/model/engine.ts';
import type { Recipient } from '../alerts/model/routing.ts';
import { deliveryRecord } from '../alerts/records.ts';
import type { DemoTimeline } from './timeline.ts';

export type PastIncidents = {
  records: readonly StoredRecord[];
  /** Takes the snapshots in the order of time. */
  add(snapshot: ClusterSnapshot): void;
  hasProblems(): boolean;
};

/** It exists only in the history, so nothing is ever sent. */
const CHANNEL: Recipient = {
  name: 'Slack',
  type: 'slack',
  levels: null,
  clusters: null,
  members: null,
  projects: null,
  extraKinds: [],
};
const SETTINGS = { ...DEFAULT_ALERTS, remindMs: null, channels: [CHANNEL] };
const DELIVERY_MS = 400;

export function createPastIncidents(cluster: string, { acknowledgments }: DemoTimeline): PastIncidents {
  const records: StoredRecord[] = [];
  let state = initialState(cluster);
  const apply = ({ state: next, incidents, messages }: IncidentTransition): void => {
    state = next;
    const id = (next.incident ?? incidents[0])?.id ?? '';
    records.push(
      ...incidents.filter(({ endedAtMs }) => endedAtMs !== null).flatMap(incidentRecords),
      ...messages.map((sent) =>
        deliveryRecord(
          id,
          deliveryOf(sent, {
            state: 'delivered',
            finishedAtMs: sent.message.atMs + DELIVERY_MS,
            error: null,
          }),
        ),
      ),
    );
  };
  return {
    records,
    hasProblems: () => state.problems.length > 0,
    add(snapshot) {
      const { observedAtMs: nowMs } = snapshot;
      const context: Context = { nowMs, silences: [], settings: SETTINGS, publicUrl: null, timeZone: 'UTC' };
      apply(step(state, snapshot, context));
      const acknowledgment = acknowledgments.find(({ atMs }) => atMs === nowMs);
      if (acknowledgment) apply(acknowledge(state, acknowledgment, snapshot, context));
    },
  };
}
