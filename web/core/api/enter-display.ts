/** Exchanges a display link's token for a session. */

import type { SessionResponse } from '~wire/login.ts';
import { withBasePath } from '../url/base-path.ts';
import { send } from './actions.ts';
import { ProxyFailure } from './client.ts';
import { TOKEN_STORAGE_KEY } from './display-token.ts';

/**
 * Does nothing if this tab has no token. Fails with `display-revoked`, `unknown-display` or
 * `too-many-attempts`, and is safe to retry.
 */
export async function enterDisplay(): Promise<void> {
  const token = pendingToken();
  if (token === null) return;
  try {
    await send<SessionResponse>('POST', withBasePath('/api/displays/session'), { token });
  } catch (error) {
    // If login is disabled, the wall needs no session.
    if (!(error instanceof ProxyFailure && error.code === 'no-log-in')) throw error;
  }
  sessionStorage.removeItem(TOKEN_STORAGE_KEY);
}

function pendingToken(): string | null {
  try {
    return sessionStorage.getItem(TOKEN_STORAGE_KEY);
  } catch {
    return null;
  }
}
