import type { MaintenanceCheck } from '../config/config.ts';
import { type Result, ok } from '../util/result.ts';
import { type HttpOptions, type OutboundResponse, basicAuthorization, requestUrl } from './request.ts';

export const isPassingStatus = (status: number): boolean => status >= 200 && status <= 299;

type Target = Pick<MaintenanceCheck, 'url' | 'login' | 'token' | 'caPem' | 'timeoutMs'>;

/** Sends a GET request with the configured credentials. */
export function requestTarget(
  { url, login, token, caPem, timeoutMs }: Target,
  options: Pick<HttpOptions, 'stopSignal' | 'maxBytes'>,
): Promise<Result<OutboundResponse, string>> {
  const authorization = token === null ? basicAuthorization(login) : `Bearer ${token}`;
  return requestUrl({ url }, { authorization, caPem, timeoutMs, ...options });
}

/** Resolves to the HTTP status of a configured check, or to the cause and fix of a connection error. */
export async function requestCheck(check: Target, stopSignal?: AbortSignal): Promise<Result<number, string>> {
  const response = await requestTarget(check, stopSignal ? { stopSignal } : {});
  return response.ok ? ok(response.value.status) : response;
}
