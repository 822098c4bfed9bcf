/** Exchanges a display link's token for a session. */
import { SessionAnswer } from '~wire/log-in.ts';
import { send } from './actions.ts';
import { ProxyFailure } from './client.ts';
import { TOKEN_KEPT_AS } from './display-token.ts';
import { onHost } from '../url/root.ts';

/**
 * Does nothing if this tab has no token. Fails with `display-revoked`, `unknown-display` or
 * `too-many-attempts`, and is safe to retry.
 */
export async function enterDisplay(): Promise<void> {
  const token = pendingToken();
  if (token === null) return;
  try {
    await send(SessionAnswer, 'POST', onHost('/api/displays/session'), { token });
  } catch (error) {
    // If login is disabled, the wall needs no session.
    if (!(error instanceof ProxyFailure && error.code === 'no-log-in')) throw error;
  }
  sessionStorage.removeItem(TOKEN_KEPT_AS);
}

function pendingToken(): string | null {
  try {
    return sessionStorage.getItem(TOKEN_KEPT_AS);
  } catch {
    return null;
  }
}
