import { expect, it } from 'vitest';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';
import { messageOf } from '../testing/delivery.ts';
import { toneOf } from './tone.ts';

const withIncident = (
  { incident, ...message }: AlertMessage,
  fields: Partial<IncidentSummary>,
): AlertMessage => ({
  ...message,
  ...(incident && { incident: { ...incident, ...fields } }),
});
const withoutIncident = ({ incident: _incident, ...message }: AlertMessage): AlertMessage => message;

it.each([
  ['a critical problem', 'critical', messageOf('began')],
  ['an acknowledged critical problem', 'critical', messageOf('acknowledged')],
  ['a degraded problem in a critical incident', 'warning', messageOf('began', {}, 'degraded')],
  [
    'an unknown state',
    'warning',
    withIncident(messageOf('began', {}, 'unknown'), { currentSeverity: 'unknown' }),
  ],
  [
    'an incident that is no longer critical',
    'warning',
    withIncident(messageOf('updated'), { currentSeverity: 'degraded' }),
  ],
  ['a resolved incident', 'resolved', messageOf('ended')],
  [
    'an end within an open incident',
    'neutral',
    withIncident(messageOf('ended'), { endedAtMs: null, currentSeverity: 'critical' }),
  ],
  ['a problem that an older version queued', 'critical', withoutIncident(messageOf('began'))],
  ['an end that an older version queued', 'neutral', withoutIncident(messageOf('ended'))],
  ['a test', 'neutral', withoutIncident(messageOf('test', { alert: null }))],
  ['maintenance', 'neutral', withoutIncident(messageOf('maintenance', { alert: null }))],
])('shows %s as %s', (_name, tone, message) => {
  expect(toneOf(message)).toBe(tone);
});
