import { createRequire } from 'node:module';
import type * as Undici from 'undici';

let loaded: typeof Undici | undefined;

/**
 * Loads undici on demand, so that commands that send no request start faster. An asynchronous import would count
 * against the deadline of the first request.
 */
export function loadUndici(): typeof Undici {
  if (loaded !== undefined) return loaded;
  const undici: typeof Undici = createRequire(import.meta.url)('undici');
  // On Node.js 22, loading undici replaces the dispatcher of `fetch`, so logins would bypass the proxy.
  if (usesEnvironmentProxy()) undici.setGlobalDispatcher(new undici.EnvHttpProxyAgent());
  loaded = undici;
  return undici;
}

function usesEnvironmentProxy(): boolean {
  const { NODE_USE_ENV_PROXY, NODE_OPTIONS = '' } = process.env;
  return (
    NODE_USE_ENV_PROXY === '1' ||
    [...process.execArgv, ...NODE_OPTIONS.split(' ')].includes('--use-env-proxy')
  );
}
