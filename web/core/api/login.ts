import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { LoginRequest, SessionResponse } from '~wire/login.ts';
import { withBasePath } from '../url/base-path.ts';
import { LOG_IN_PATH } from '../url/log-in.ts';
import { send } from './actions.ts';
import { get } from './client.ts';
import { discardDrafts } from './drafts.ts';

const SESSION_PATH = withBasePath('/api/session');

export const sessionQuery = () =>
  queryOptions({
    queryKey: ['session'],
    queryFn: ({ signal }) => get<SessionResponse>(SESSION_PATH, signal),
  });

/** Fails with `wrong-credentials`, `too-many-attempts` or `busy`. The last two include a retry delay. */
export const logIn = () =>
  mutationOptions({
    mutationFn: (draft: LoginRequest) => send<SessionResponse>('POST', SESSION_PATH, draft),
  });

/**
 * Ends this session or all of the user's sessions, then loads the login page. Rejects if the proxy is
 * unreachable.
 */
export async function logOut(which: 'here' | 'everywhere'): Promise<void> {
  await send<SessionResponse>('DELETE', which === 'here' ? SESSION_PATH : withBasePath('/api/sessions'));
  discardDrafts();
  location.assign(withBasePath(LOG_IN_PATH));
}
