import 'reflect-metadata';
import { SubjectAlternativeNameExtension } from '@peculiar/x509';
import type { AlertChannel } from '#core/config/config.ts';
import { type Pair, makePair } from '#core/config/testing/certificates.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { Alert, AlertMessage } from '#core/wire/alerts.ts';
import type { DeliveryError } from '../delivery/errors.ts';
import { send } from '../send.ts';

/** Returns a message about the incident `one`, which started at 1 s. */
export const messageOf = (
  kind: AlertMessage['kind'],
  overrides: Partial<AlertMessage> = {},
  level: Alert['level'] = 'critical',
): AlertMessage => {
  const endedAtMs = kind === 'ended' ? 61_000 : null;
  const text = 'node-2 is offline.';
  return {
    id: `one-${kind}`,
    kind,
    atMs: 70_000,
    title: 'prod: node-2 is offline',
    text,
    link: 'https://rollcall.example.org/incidents/one',
    alert: { id: 'one', cluster: 'prod', level, members: ['node-2'], text, beganAtMs: 1000, endedAtMs },
    incident: {
      id: 'one',
      cluster: 'prod',
      title: text,
      severity: 'critical',
      currentSeverity: kind === 'ended' ? null : 'critical',
      startedAtMs: 1000,
      endedAtMs,
      acknowledgment: null,
    },
    ...overrides,
  };
};

/** Sends a message and returns the error, or null if it was delivered. */
export async function deliver(
  channel: AlertChannel,
  message: AlertMessage = messageOf('began'),
  timeoutMs = 60_000,
): Promise<DeliveryError | null> {
  const sent = await send(channel, message, new AbortController().signal, { timeoutMs });
  return sent.ok ? null : sent.error;
}

/** Returns a self-signed server certificate for an IP address. */
export const certificateFor = (address: string, validDays = 1): Promise<Pair> =>
  makePair('receiver', new Date(Date.now() - 9 * DAY_MS), new Date(Date.now() + validDays * DAY_MS), [], {
    also: [new SubjectAlternativeNameExtension([{ type: 'ip', value: address }])],
  });
