import type { MaintenanceCheck } from '../config/config.ts';
import { type Result, err, ok } from '../util/result.ts';
import { type HttpOptions, type OutboundResponse, basicAuthorization, requestUrl } from './request.ts';

export const isPassingStatus = (status: number): boolean => status >= 200 && status <= 299;

type Target = Pick<MaintenanceCheck, 'url' | 'login' | 'token' | 'caPem' | 'timeoutMs'>;

/** Sends a GET request with the configured credentials. */
export async function requestTarget(
  { url, login, token, caPem, timeoutMs }: Target,
  options: Pick<HttpOptions, 'stopSignal' | 'maxBytes'>,
): Promise<Result<OutboundResponse, string>> {
  const authorization = token === null ? basicAuthorization(login) : `Bearer ${token}`;
  const response = await requestUrl({ url }, { authorization, caPem, timeoutMs, ...options });
  return response.ok ? response : err(response.error.reason);
}

/** Resolves to the HTTP status of a configured check, or to the cause and fix of a connection error. */
export async function requestCheck(check: Target, stopSignal?: AbortSignal): Promise<Result<number, string>> {
  const response = await requestTarget(check, stopSignal ? { stopSignal } : {});
  return response.ok ? ok(response.value.status) : response;
}
