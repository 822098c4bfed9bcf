import { useMutation, useQuery } from '@tanstack/react-query';
import { type SubmitEvent, useEffect, useRef, useState } from 'react';
import { useSearchParams } from 'react-router';
import * as z from 'zod/mini';
import { SECOND_MS } from '~domain/time.ts';
import { type SessionResponse, type HeaderAuthRejection, LoginProblem } from '~wire/login.ts';
import { ProxyFailure } from '#web/core/api/client.ts';
import { logIn, sessionQuery } from '#web/core/api/login.ts';
import { Alert } from '#web/core/components/Alert.tsx';
import { withBasePath } from '#web/core/url/base-path.ts';
import { nextOf } from '#web/core/url/log-in.ts';
import { urlOf } from '#web/lib/url.ts';
import { Button, ButtonAnchor } from '#web/ui/Button.tsx';
import { Field, Input } from '#web/ui/Field.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';

/** Redirects back to the original page after login. */
export function LogInPage() {
  usePageTitle('Log in');
  const [params] = useSearchParams();
  const next = nextOf(params);
  const { data: session, error } = useQuery(sessionQuery());
  // A display link opens only the wall, so this page is the way back to a user's session.
  const needsLogin = session !== undefined && (session.viewer === null || session.viewer.by === 'display');
  const isAuthenticated = session !== undefined && !needsLogin;
  useEffect(() => {
    // Login is disabled, or the user is already logged in.
    if (isAuthenticated) location.replace(withBasePath(next));
  }, [isAuthenticated, next]);
  return (
    <main className="flex min-h-dvh flex-col items-center justify-center px-4 py-10">
      <div className="flex w-full max-w-[22rem] flex-col gap-5 rounded-md border border-line bg-surface p-6">
        <div>
          <p className="text-sm text-faint">Rollcall</p>
          <h1 className="text-xl font-semibold">Log in</h1>
        </div>
        {error !== null && session === undefined && <Alert>{error.message}</Alert>}
        {needsLogin && <LoginMethods session={session} problem={problemOf(params)} next={next} />}
      </div>
    </main>
  );
}

/**
 * Reads the error of the previous login attempt from the URL. Returns null if it is missing or unrecognized.
 */
const problemOf = (params: URLSearchParams): LoginProblem | null =>
  z.safeParse(LoginProblem, params.get('problem')).data ?? null;

type LoginMethodsProps = { session: SessionResponse; problem: LoginProblem | null; next: string };

/** Shows the previous login error, if any, followed by the available login methods. */
function LoginMethods({ session: { ways, provider, refused }, problem, next }: LoginMethodsProps) {
  const errorMessage =
    problem !== null
      ? LOGIN_ERROR_MESSAGES[problem]
      : refused === null
        ? null
        : HEADER_AUTH_ERROR_MESSAGES[refused];
  // Force a new login at the provider. Its existing session would return the same rejected user.
  const forceLogin = problem === 'no-role' || problem === 'no-name';
  return (
    <>
      {errorMessage !== null && <Alert>{errorMessage}</Alert>}
      {errorMessage === null && ways.length === 0 && <p>{MISSING_HEADER_MESSAGE}</p>}
      {ways.includes('oidc') && (
        // A plain anchor instead of a router link, because it leaves the app.
        <ButtonAnchor
          look="primary"
          href={withBasePath(urlOf('/api/login/oidc', { next, anew: forceLogin ? 1 : null }))}
          className="py-1 text-center"
        >
          <span>
            Log in with <bdi>{provider}</bdi>
            {forceLogin && ' as a different user'}
          </span>
        </ButtonAnchor>
      )}
      {ways.length > 1 && <p className="text-center text-sm text-faint">or</p>}
      {ways.includes('password') && <PasswordForm next={next} isOnlyMethod={ways.length === 1} />}
    </>
  );
}

function PasswordForm({ next, isOnlyMethod }: { next: string; isOnlyMethod: boolean }) {
  const loginMutation = useMutation(logIn());
  const username = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (isOnlyMethod) username.current?.focus();
  }, [isOnlyMethod]);
  const password = useRef<HTMLInputElement>(null);
  const { error } = loginMutation;
  const waitS = useCountdown(error instanceof ProxyFailure ? error.retryAfterS : null, error);
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const formData = new FormData(event.currentTarget);
    const field = (name: string): string => {
      const value = formData.get(name);
      return typeof value === 'string' ? value : '';
    };
    loginMutation.mutate(
      { name: field('name').trim(), password: field('password') },
      { onSuccess: () => location.replace(withBasePath(next)), onError: () => password.current?.select() },
    );
  };
  const busy = loginMutation.isPending || loginMutation.isSuccess;
  return (
    <form onSubmit={submit} className="flex flex-col gap-4">
      <Field label="Name">
        {(control) => (
          <Input
            {...control}
            ref={username}
            name="name"
            autoComplete="username"
            autoCapitalize="none"
            spellCheck={false}
            required
          />
        )}
      </Field>
      <Field label="Password">
        {(control) => (
          <Input
            {...control}
            ref={password}
            name="password"
            type="password"
            autoComplete="current-password"
            required
          />
        )}
      </Field>
      {error !== null && !busy && (
        <Alert>
          {error.message}
          {waitS > 0 && ` Try again in ${waitS} s.`}
        </Alert>
      )}
      <Button type="submit" look={isOnlyMethod ? 'primary' : 'secondary'} disabled={busy || waitS > 0}>
        {busy ? 'Logging in …' : 'Log in'}
      </Button>
    </form>
  );
}

/** Counts down from `seconds`, and restarts whenever `cause` changes. */
function useCountdown(seconds: number | null, cause: unknown): number {
  const [remaining, setRemaining] = useState(0);
  useEffect(() => {
    const until = performance.now() + (seconds ?? 0) * SECOND_MS;
    const update = (): void => setRemaining(Math.max(0, Math.ceil((until - performance.now()) / SECOND_MS)));
    update();
    const timer = setInterval(update, SECOND_MS / 4);
    return () => clearInterval(timer);
  }, [seconds, cause]);
  return remaining;
}

/** Fixed messages for login errors. Text from the provider or the URL is untrusted and is never displayed. */

const LOGIN_ERROR_MESSAGES: Record<LoginProblem, string> = {
  cancelled: 'Login was canceled, or the identity provider denied you access to Rollcall.',
  expired:
    'This login attempt expired. It took more than 10 minutes or was restarted in another tab or browser. Log in again.',
  'wrong-answer':
    "The identity provider's response belongs to another login attempt or could not be verified. Log in again. If the problem persists, check Rollcall's log.",
  'provider-away': 'The identity provider is not responding correctly. Try again later.',
  'not-set-up': "Single sign-on is not configured correctly. See Rollcall's log for details.",
  clock: 'The identity provider and Rollcall clocks are out of sync. Ask an operator to correct the time.',
  'no-role':
    'You are authenticated, but you have no role in Rollcall. Ask an operator to assign a role to one of your groups.',
  'no-name':
    'The identity provider did not send your user name. Ask an operator to configure a different name claim.',
  busy: 'Too many logins in progress. Try again later.',
};

const HEADER_AUTH_ERROR_MESSAGES: Record<HeaderAuthRejection, string> = {
  'no-role':
    'The reverse proxy authenticated you, but you have no role in Rollcall. Ask an operator to assign a role to you or one of your groups.',
  'doubled-header':
    'The reverse proxy sent more than one user name. Ask an operator to configure it to overwrite the header sent by the browser.',
  'garbled-header':
    'The reverse proxy sent an invalid user name. Ask an operator to check its configuration.',
};

/** Shown when trusted header authentication is the only login method and the header is missing. */
const MISSING_HEADER_MESSAGE =
  'Login is handled by a reverse proxy, but no user name was received. Open Rollcall through the reverse proxy.';
