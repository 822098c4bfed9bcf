/**
 * Passes acknowledgments from any proxy to the evaluating one. Each has its own record, so a write of the
 * incident cannot overwrite it.
 */

import { randomUUID } from 'node:crypto';
import { incidentRecords } from '#core/history/read/incidents.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import type { StoreResult } from '#core/history/store.ts';
import type { StoredAcknowledgment } from '#core/history/stored/alert-records.ts';
import { INCIDENT_KIND, PastIncident } from '#core/history/stored/incident-records.ts';
import type { Acknowledgment, Incident } from '#core/wire/incident.ts';
import { keepsAcknowledgment } from './model/record.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { acknowledgmentRecord, deleted } from './records.ts';

export type Acknowledgments = {
  load(stored: readonly StoredAcknowledgment[]): void;
  add(incident: string, acknowledgment: Acknowledgment): StoreResult<void>;
  /** Hands over the waiting acknowledgments. `toOpenIncident` returns false if the incident is not open. */
  apply(toOpenIncident: (acknowledgment: StoredAcknowledgment) => boolean): void;
  /** Shows an acknowledgment that is stored but not applied yet. */
  overlay<T extends Incident>(incident: T): T;
};

export function createAcknowledgments(buffer: RecordBuffer, parse: RecordParser): Acknowledgments {
  let waiting = new Map<string, StoredAcknowledgment>();
  const inProgress = new Set<string>();

  const finish = (acknowledgment: StoredAcknowledgment): void => {
    waiting.delete(acknowledgment.id);
    buffer.put([deleted(acknowledgmentRecord(acknowledgment))]);
  };
  /** The incident was resolved while the acknowledgment was on its way from another proxy. */
  const applyToResolved = async (acknowledgment: StoredAcknowledgment): Promise<void> => {
    inProgress.add(acknowledgment.id);
    const rows = await buffer.records({ kinds: [INCIDENT_KIND], id: acknowledgment.incident });
    inProgress.delete(acknowledgment.id);
    if (!rows.ok) return;
    for (const incident of parse(PastIncident, rows.value))
      buffer.put(incidentRecords(withAcknowledgment(incident, acknowledgment)));
    finish(acknowledgment);
  };

  return {
    load(stored) {
      waiting = new Map(stored.map((each) => [each.id, each]));
    },
    async add(incident, acknowledgment) {
      const stored = { ...acknowledgment, id: randomUUID(), incident };
      const written = await buffer.commit([acknowledgmentRecord(stored)]);
      if (written.ok) waiting.set(stored.id, stored);
      return written;
    },
    apply(toOpenIncident) {
      for (const acknowledgment of [...waiting.values()]) {
        if (toOpenIncident(acknowledgment)) finish(acknowledgment);
        else if (!inProgress.has(acknowledgment.id)) void applyToResolved(acknowledgment);
      }
    },
    overlay(incident) {
      const latest = [...waiting.values()].findLast((each) => each.incident === incident.id);
      return latest === undefined ? incident : withAcknowledgment(incident, latest);
    },
  };
}

const withAcknowledgment = <T extends Incident>(incident: T, { atMs, by, comment }: Acknowledgment): T =>
  keepsAcknowledgment(incident, { by, comment })
    ? incident
    : { ...incident, acknowledgment: { atMs, by, comment } };
