/** Converts the state of alerting to stored records and back. */

import { DAY_MS } from '#core/domain/time.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore, ParsedRows, StoredRecord, StoreResult } from '#core/history/store.ts';
import {
  RECURRING_SILENCE_KIND,
  STATE_KIND,
  StoredAcknowledgment,
  StoredAlert,
  StoredChannelStatus,
  StoredClusterState,
  StoredMessage,
  StoredRecurringSilence,
  StoredSilence,
} from '#core/history/stored/alert-records.ts';
import { ALIAS_KIND, type StoredDelivery, deliveryKind } from '#core/history/stored/incident-records.ts';
import { ok } from '#core/util/result.ts';
import type { Silence } from '#core/wire/alerts.ts';
import { DELETED } from './record-buffer.ts';

export const ALERT_RETENTION_MS = 30 * DAY_MS;

export const deleted = (record: StoredRecord): StoredRecord => ({ ...record, untilMs: DELETED });

/** The time columns are integers. */
const record = (
  kind: string,
  id: string,
  atMs: number,
  untilMs: number | null,
  body: StoredRecord['body'],
): StoredRecord => ({ kind, id, atMs: Math.round(atMs), untilMs: untilMs && Math.round(untilMs), body });

export const stateRecord = (body: StoredClusterState, nowMs: number): StoredRecord =>
  record(STATE_KIND, body.cluster, nowMs, null, body);

export const alertRecord = (body: StoredAlert): StoredRecord =>
  record('alert', body.id, body.beganAtMs, body.endedAtMs && body.endedAtMs + ALERT_RETENTION_MS, body);

export const silenceRecord = (body: Silence): StoredRecord =>
  body.repeat === undefined
    ? record('silence', body.id, body.fromMs, body.toMs, body)
    : record(RECURRING_SILENCE_KIND, body.id, body.fromMs, null, body);

export const acknowledgmentRecord = (body: StoredAcknowledgment): StoredRecord =>
  record('acknowledgment', body.id, body.atMs, body.atMs + ALERT_RETENTION_MS, body);

export const messageKey = ({ message, channel }: StoredMessage): string => `${message.id} ${channel}`;

export const messageRecord = (body: StoredMessage): StoredRecord =>
  record('message', messageKey(body), body.message.atMs, null, body);

export const firingRecord = (body: StoredMessage): StoredRecord => {
  const { incident, alert, atMs } = body.message;
  return record('firing', `${incident?.id ?? alert?.id} ${body.channel}`, atMs, null, body);
};

export const statusRecord = (body: StoredChannelStatus, nowMs: number): StoredRecord =>
  record('channel-status', body.name, nowMs, null, body);

export const deliveryRecord = (incident: string, body: StoredDelivery): StoredRecord =>
  record(deliveryKind(incident), `${body.messageId} ${body.channel}`, body.atMs, null, body);

export const aliasRecord = (duplicate: string, incident: string, nowMs: number): StoredRecord =>
  record(ALIAS_KIND, duplicate, nowMs, null, { incident });

/** Everything that alerting holds in memory. Past incidents are not included. */
export type CurrentRecords = {
  states: StoredClusterState[];
  alerts: StoredAlert[];
  silences: Silence[];
  acknowledgments: StoredAcknowledgment[];
  messages: StoredMessage[];
  firing: StoredMessage[];
  statuses: StoredChannelStatus[];
};

type Records = Pick<HistoryStore, 'records'>;

const KINDS = [
  'alert',
  'silence',
  RECURRING_SILENCE_KIND,
  'acknowledgment',
  'message',
  'firing',
  'channel-status',
];

/** Cluster states bypass the buffer, because they are merged with the states in memory. */
export async function loadRecords(
  store: Records,
  buffer: Records,
  parse: RecordParser,
): StoreResult<CurrentRecords> {
  const states = await store.records({ kinds: [STATE_KIND] });
  if (!states.ok) return states;
  const rows = await buffer.records({ kinds: KINDS });
  if (!rows.ok) return rows;
  const of = (wanted: string): ParsedRows<StoredRecord> => ({
    items: rows.value.items.filter(({ kind }) => kind === wanted),
    unreadable: rows.value.unreadable.filter(({ kind }) => kind === wanted),
  });
  return ok({
    states: parse(StoredClusterState, states.value),
    alerts: parse(StoredAlert, of('alert')),
    silences: [
      ...parse(StoredSilence, of('silence')),
      ...parse(StoredRecurringSilence, of(RECURRING_SILENCE_KIND)),
    ],
    acknowledgments: parse(StoredAcknowledgment, of('acknowledgment')),
    messages: parse(StoredMessage, of('message')),
    firing: parse(StoredMessage, of('firing')),
    statuses: parse(StoredChannelStatus, of('channel-status')),
  });
}
