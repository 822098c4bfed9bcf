/** The named reasons for opening an incident and sending a message, or for staying silent. See docs/troubleshooting.md. */

import type { NoFaultReason } from '#core/domain/problems/interval.ts';

const OPENING = ['delay-passed', 'left-down', 'same-failure', 'joins-cause', 'found-afterward'] as const;

export type IncidentReason =
  | (typeof OPENING)[number]
  | NoFaultReason
  | 'within-delay'
  | 'election-after-outage'
  | 'not-observed'
  | 'recovering'
  | 'ended-within-delay';

const SENDING = [
  'first',
  'new-problem',
  'revised',
  'host-lost',
  'new-step',
  'progress',
  'alert',
  'ended',
] as const;

export type MessageReason =
  | (typeof SENDING)[number]
  | 'nothing-new'
  | 'progress-waits'
  | 'recovery-unconfirmed'
  | 'silenced'
  | 'filtered'
  | 'kind-not-accepted';

/** `subject` is the key of a problem that is not yet in an incident, or the name of a channel. */
export type Decision =
  | { about: 'incident'; subject: string; reason: IncidentReason }
  | { about: 'message'; subject: string; reason: MessageReason };

const ACTING: ReadonlySet<Decision['reason']> = new Set([...OPENING, ...SENDING]);

/** Whether the problem enters an incident, or the channel gets a message. */
export const isActedOn = (reason: Decision['reason']): boolean => ACTING.has(reason);

export const aboutIncident = (subject: string, reason: IncidentReason): Decision => ({
  about: 'incident',
  subject,
  reason,
});
