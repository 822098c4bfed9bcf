import { mutationOptions, queryOptions } from '@tanstack/react-query';
import { type LogInDraft, SessionAnswer } from '~wire/log-in.ts';
import { LOG_IN_PATH } from '../url/log-in.ts';
import { send } from './actions.ts';
import { get } from './client.ts';
import { onHost } from '../url/root.ts';

const SESSION_PATH = onHost('/api/session');

export const sessionQuery = () =>
  queryOptions({
    queryKey: ['session'],
    queryFn: ({ signal }) => get(SessionAnswer, SESSION_PATH, signal),
  });

/** Fails with `wrong-credentials`, `too-many-attempts` or `busy`. The last two include a retry delay. */
export const logIn = () =>
  mutationOptions({ mutationFn: (draft: LogInDraft) => send(SessionAnswer, 'POST', SESSION_PATH, draft) });

/**
 * Ends this session or all of the user's sessions, then loads the login page. Rejects if the proxy is
 * unreachable.
 */
export async function logOut(which: 'here' | 'everywhere'): Promise<void> {
  await send(SessionAnswer, 'DELETE', which === 'here' ? SESSION_PATH : onHost('/api/sessions'));
  location.assign(onHost(LOG_IN_PATH));
}
