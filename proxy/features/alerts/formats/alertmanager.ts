/** Posts to the Alertmanager API v2. Alerts of incidents and of their later problems expire unless renewed. */

import * as z from 'zod/mini';
import type { AlertChannel } from '#core/config/config.ts';
import { truncate } from '#core/domain/text/truncate.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { DeliveryResult } from '../delivery/errors.ts';
import { type Format, type HttpClient, type OutgoingMessage, endpointOf, incidentIdOf } from './format.ts';

const PATH = '/api/v2/alerts';
const MAX_DESCRIPTION_LENGTH = 4000;
/** Long enough to bridge a few failed renewals or a restart of Rollcall. */
const TTL_MS = 5 * MINUTE_MS;

const PostedAlert = z.object({
  labels: z.record(z.string(), z.string()),
  annotations: z.record(z.string(), z.string()),
  startsAt: z.string(),
  endsAt: z.string(),
  generatorURL: z.optional(z.string()),
});
type PostedAlert = z.infer<typeof PostedAlert>;

export const alertmanager: Format = async (channel, message, http) => {
  const current = toAlert(message);
  const previous = message.kind === 'began' ? [] : await findPrevious(channel, message, http);
  const isCurrent = ({ labels }: PostedAlert): boolean =>
    labels['id'] === current.labels['id'] && labels['severity'] === current.labels['severity'];
  // Labels identify an alert, so a new severity is a new alert and the previous one must be ended.
  const replaced = previous
    .filter((alert) => !isCurrent(alert))
    .map((alert) => ({
      ...alert,
      annotations: current.annotations,
      endsAt: toTime(Math.max(Date.parse(alert.startsAt), message.atMs)),
    }));
  // Do not report the end of a severity that never fired.
  const neverFired = message.kind === 'ended' && previous.length > 0 && !previous.some(isCurrent);
  return post(channel, neverFired ? replaced : [current, ...replaced], http);
};

/** Extends the alerts of open incidents, and restores them after a restart of Alertmanager. */
export const renewAlerts = (
  channel: AlertChannel,
  messages: readonly OutgoingMessage[],
  http: HttpClient,
): Promise<DeliveryResult<unknown>> => post(channel, messages.map(toAlert), http);

const post = (
  { url }: AlertChannel,
  alerts: readonly PostedAlert[],
  http: HttpClient,
): ReturnType<HttpClient> => http({ url: endpointOf(url, PATH).href, body: JSON.stringify(alerts) });

/**
 * Returns the firing alerts that the message replaces. Alertmanager is queried because another process
 * may have posted them. If the query fails, they are left to expire.
 */
async function findPrevious(
  channel: AlertChannel,
  { alert, incident }: OutgoingMessage,
  http: HttpClient,
): Promise<PostedAlert[]> {
  if (alert === null || incident === undefined) return [];
  const url = endpointOf(channel.url, PATH);
  url.searchParams.append('filter', 'alertname="Rollcall"');
  url.searchParams.append('filter', `cluster=${JSON.stringify(alert.cluster)}`);
  const response = await http({ url: url.href });
  const firing = response.ok ? (z.array(PostedAlert).safeParse(response.value.json).data ?? []) : [];
  return firing.filter(({ labels }) => labels['id'] === incident.id);
}

function toAlert(message: OutgoingMessage): PostedAlert {
  const { kind, title, text, link, atMs, alert } = message;
  const startsAtMs = alert?.beganAtMs ?? atMs;
  const openUntilMs = kind === 'ended' ? (alert?.endedAtMs ?? atMs) : Date.now() + TTL_MS;
  // Test and delivery failure messages are never resolved, so they expire after an hour.
  const endsAtMs = alert === null ? atMs + HOUR_MS : openUntilMs;
  return {
    labels: {
      alertname: alert === null ? `Rollcall ${kind}` : 'Rollcall',
      ...(alert !== null && { cluster: alert.cluster, severity: alert.level }),
      id: incidentIdOf(message),
    },
    annotations: { summary: title, description: truncate(text, MAX_DESCRIPTION_LENGTH) },
    startsAt: toTime(startsAtMs),
    endsAt: toTime(Math.max(startsAtMs, endsAtMs)),
    ...(link !== null && { generatorURL: link }),
  };
}

const toTime = (atMs: number): string => new Date(atMs).toISOString();
