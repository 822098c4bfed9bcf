/** What the formats of all channel types share. */

import type { AlertChannel } from '#core/config/config.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { DeliveryResult } from '../delivery/errors.ts';
import type { HttpRequest, HttpResponse } from '../delivery/http.ts';
import type { Section } from './sections.ts';

/** A digest is never stored or sent to a webhook. Its `text` is the plain form of `sections`. */
export type OutgoingMessage = Omit<AlertMessage, 'kind'> & {
  kind: AlertMessage['kind'] | 'digest';
  sections?: readonly Section[];
};

/** Sends a request with the channel's credentials and CA. */
export type HttpClient = (request: HttpRequest) => Promise<DeliveryResult<HttpResponse>>;

/** Delivers a message over HTTP. Text from a cluster must not become markup or a mention. */
export type Format = (
  channel: AlertChannel,
  message: OutgoingMessage,
  http: HttpClient,
) => Promise<DeliveryResult<unknown>>;

/** Appends a path to a base URL and keeps its query. A URL that already ends with the path is unchanged. */
export function endpointOf(base: string, path: string): URL {
  const url = new URL(base);
  const root = url.pathname.replace(/\/+$/, '');
  url.pathname = root.endsWith(path) ? root : root + path;
  return url;
}

/** The identity of a message's incident. */
export const incidentIdOf = ({ id, alert, incident }: OutgoingMessage): string =>
  incident?.id ?? alert?.id ?? id;
