import type { MaintenanceCheck } from '../config/config.ts';
import { type Result, ok } from '../util/result.ts';
import { basicAuthorization, requestUrl } from './request.ts';

export const isPassingStatus = (status: number): boolean => status >= 200 && status <= 299;

/** Resolves to the HTTP status of a configured check, or to the cause and fix of a connection error. */
export async function requestCheck(
  { url, login, token, caPem, timeoutMs }: MaintenanceCheck,
  stopSignal?: AbortSignal,
): Promise<Result<number, string>> {
  const authorization = token === null ? basicAuthorization(login) : `Bearer ${token}`;
  const response = await requestUrl(
    { url },
    { authorization, caPem, timeoutMs, ...(stopSignal && { stopSignal }) },
  );
  return response.ok ? ok(response.value.status) : response;
}
