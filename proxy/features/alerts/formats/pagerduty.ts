/** Sends events to the PagerDuty Events API v2. */

import { truncate } from '#core/domain/text/truncate.ts';
import { ok } from '#core/util/result.ts';
import { type DeliveryError, permanent } from '../delivery/errors.ts';
import type { HttpResponse } from '../delivery/http.ts';
import { type Format, type OutgoingMessage, endpointOf, incidentIdOf } from './format.ts';

const MAX_SUMMARY_LENGTH = 1024;
const MAX_KEY_LENGTH = 255;
/** Far below the limit of 512 KB per event. */
const MAX_DETAILS_LENGTH = 20_000;
const SEVERITIES = { ok: 'info', degraded: 'warning', unknown: 'error', critical: 'critical' };

export const pagerduty: Format = async ({ url, token }, message, http) => {
  for (const action of actionsOf(message)) {
    const event = {
      routing_key: token,
      event_action: action,
      dedup_key: truncate(incidentIdOf(message), MAX_KEY_LENGTH),
      ...(action === 'trigger' && describe(message)),
    };
    const sent = await http({
      url: endpointOf(url, '/v2/enqueue').href,
      body: JSON.stringify(event),
      explain,
    });
    if (!sent.ok) return sent;
  }
  return ok(undefined);
};

function actionsOf({ kind, incident }: OutgoingMessage): ('trigger' | 'acknowledge' | 'resolve')[] {
  if (kind === 'ended') return ['resolve'];
  if (kind === 'acknowledged') return ['acknowledge'];
  if (kind === 'test') return ['trigger', 'resolve'];
  // A trigger leaves an open alert acknowledged, but it creates a new one if PagerDuty has none.
  return (incident?.acknowledgment ?? null) === null ? ['trigger'] : ['trigger', 'acknowledge'];
}

function describe({ kind, title, text, link, atMs, alert }: OutgoingMessage): object {
  return {
    payload: {
      summary: truncate(title, MAX_SUMMARY_LENGTH, (part) => Buffer.byteLength(part)),
      source: alert?.cluster ?? 'Rollcall',
      severity: SEVERITIES[alert?.level ?? (kind === 'test' ? 'ok' : 'degraded')],
      timestamp: new Date(alert?.beganAtMs ?? atMs).toISOString(),
      custom_details: { description: truncate(text, MAX_DETAILS_LENGTH) },
    },
    client: 'Rollcall',
    ...(link !== null && { client_url: link, links: [{ href: link, text: 'Open in Rollcall' }] }),
  };
}

const explain = ({ status }: HttpResponse): DeliveryError | null =>
  status === 400
    ? permanent(
        'HTTP status 400: PagerDuty rejected the event; check that token is an Events API v2 integration key',
      )
    : null;
