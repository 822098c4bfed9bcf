/**
 * OIDC login routes. Browsers navigate to them directly, so failures redirect to the login page with an error
 * code.
 */

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Authenticator } from '#core/auth/authenticator.ts';
import { clearCookie, pendingCookieOf, readCookie, writeCookie } from '#core/auth/cookie.ts';
import type { Oidc } from '#core/auth/oidc/login.ts';
import { OIDC_CALLBACK_PATH, OIDC_PATH, PENDING_MS } from '#core/auth/oidc/settings.ts';
import { safeRedirectPath } from '#core/domain/access/login-redirect.ts';
import type { Audit } from '#core/http/audit.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { ApiError } from '#core/wire/api.ts';
import type { LoginProblem } from '#core/wire/login.ts';

/** `oidc` is null if no provider is configured. */
export type OidcRoutesDeps = { access: Authenticator; oidc: Oidc | null; audit: Audit };

const NO_PROVIDER = apiError('no-log-in', 'OpenID Connect login is not configured.');
const OptionalParam = z.optional(z.unknown());
const Query = z.object({ next: OptionalParam, anew: OptionalParam, moved: OptionalParam });
const RESPONSES = { 303: z.null(), 404: ApiError };

export function registerOidcLogin(app: FastifyInstance, { access, oidc, audit }: OidcRoutesDeps): void {
  /** The redirect URL can contain login state, so the response must not be cached. */
  const redirect = (reply: FastifyReply, url: string): FastifyReply =>
    reply.header('cache-control', 'no-store').redirect(url, 303);
  const { root } = access;
  const redirectToError = (reply: FastifyReply, problem: LoginProblem, next: string): FastifyReply =>
    redirect(reply, `${root}/login?${new URLSearchParams({ problem, next }).toString()}`);

  app.get(
    OIDC_PATH,
    {
      config: { access: 'public', anyQuery: true },
      exposeHeadRoute: false,
      schema: {
        tags: ['session'],
        summary: 'Start an OpenID Connect login and redirect to the provider',
        description:
          'The `next` parameter is the path to open after login. The `anew` parameter makes the provider prompt even if the user is already logged in there. Errors redirect to /login?problem=CODE. If the host differs from publicUrl, the request is first redirected there with moved=1.',
        querystring: Query,
        response: RESPONSES,
      },
    },
    async (request, reply) => {
      if (oidc === null) return reply.code(404).send(NO_PROVIDER);
      const { next: requestedNext, anew: forceLogin, moved } = Query.parse(request.query);
      const next = safeRedirectPath(requestedNext);
      // The provider returns to the public URL, so the state cookie must be set on that host. Redirect only
      // once, because a reverse proxy may rewrite the Host header.
      if (moved === undefined && request.headers.host !== new URL(oidc.home).host)
        return redirect(
          reply,
          `${oidc.home}${OIDC_PATH}?${new URLSearchParams({ next, ...(forceLogin !== undefined && { anew: '1' }), moved: '1' }).toString()}`,
        );
      const started = await oidc.begin(next, forceLogin !== undefined);
      if (!started.ok) {
        logFailure(request, started.error);
        return redirectToError(reply, started.error.problem, next);
      }
      const { url, sealed } = started.value;
      void reply.header(
        'set-cookie',
        writeCookie(sealed, PENDING_MS, { secure: request.secure, root }, pendingCookieOf(oidc.home)),
      );
      return redirect(reply, url);
    },
  );

  app.get(
    OIDC_CALLBACK_PATH,
    {
      config: { access: 'public' },
      exposeHeadRoute: false,
      schema: {
        tags: ['session'],
        summary: 'Handle the OpenID Connect callback',
        description:
          'Completes the login if this browser started it, then redirects to the originally requested page.',
        response: RESPONSES,
      },
    },
    async (request, reply) => {
      if (oidc === null) return reply.code(404).send(NO_PROVIDER);
      const scope = { secure: request.secure, root };
      const sealed = readCookie(request.headers, scope, pendingCookieOf(oidc.home));
      const next = oidc.nextOf(sealed) ?? '/';
      const identity = await oidc.finish(sealed, new URLSearchParams(request.raw.url?.split('?')[1] ?? ''));
      // The state cookie is single-use. Keep it if the state does not match, so a forged callback cannot
      // cancel a login.
      if (identity.ok || identity.error.problem !== 'expired')
        void reply.header('set-cookie', clearCookie(scope, pendingCookieOf(oidc.home)));
      if (!identity.ok) {
        const { problem, name } = identity.error;
        logFailure(request, identity.error);
        if (name !== null) audit.add('log-in-refused', { name, by: 'oidc' }, request.raw, problem);
        return redirectToError(reply, problem, next);
      }
      if (request.viewer !== null) access.endSession(request.raw, request.viewer, 'this');
      const { viewer, cookies } = access.startSession(request.raw, identity.value);
      audit.add('log-in', viewer, request.raw);
      for (const cookie of cookies) void reply.header('set-cookie', cookie);
      return redirect(reply, root + next);
    },
  );
}

/** Canceled, expired and replayed logins are routine and are not logged. */
function logFailure(
  { log }: FastifyRequest,
  { problem, reason }: { problem: LoginProblem; reason: string },
): void {
  if (problem === 'cancelled' || problem === 'expired') return;
  log.warn({ problem, reason }, 'OpenID Connect login failed');
}
