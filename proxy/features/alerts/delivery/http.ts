/** Sends the HTTP requests of alert channels and explains error responses. */

import { type HttpOptions, type OutboundRequest, requestUrl } from '#core/outbound/request.ts';
import { err, ok } from '#core/util/result.ts';
import { type DeliveryError, type DeliveryResult, explainStatus, retryable } from './errors.ts';

/** `json` is the parsed body, or undefined if the body is not JSON. */
export type HttpResponse = { status: number; json: unknown };

export type HttpRequest = OutboundRequest & {
  /** Returns the provider's meaning of an error response, or null to use the general meaning of its status. */
  explain?(response: HttpResponse): DeliveryError | null;
};

export async function sendRequest(
  { explain, ...request }: HttpRequest,
  options: HttpOptions,
): Promise<DeliveryResult<HttpResponse>> {
  const response = await requestUrl(request, options);
  if (!response.ok) {
    const { reason, wasConnected } = response.error;
    return err({ ...retryable(reason), ...(wasConnected && { suspect: 'message', isUnanswered: true }) });
  }
  const { retryAfter, ...received } = response.value;
  if (received.status >= 200 && received.status <= 299) return ok(received);
  return err(explain?.(received) ?? explainStatus(received.status, retryAfter));
}
