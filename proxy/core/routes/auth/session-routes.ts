import type { FastifyInstance, FastifyReply } from 'fastify';
import type { Authenticator } from '#core/auth/authenticator.ts';
import type { LoginRejection, Passwords } from '#core/auth/password-login.ts';
import { type Viewer } from '#core/auth/viewer.ts';
import type { Audit } from '#core/http/audit.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { ApiError } from '#core/wire/api.ts';
import { LoginRequest, SessionResponse } from '#core/wire/login.ts';
import { sendSession, setCookies } from './session-response.ts';

export type SessionRoutesDeps = { access: Authenticator; passwords: Passwords | null; audit: Audit };

/** Large enough for the longest name and password in multibyte characters. */
const BODY_LIMIT = 8 * 1024;
const CSRF_NOTE = ' Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.';

export function registerSession(app: FastifyInstance, { access, passwords, audit }: SessionRoutesDeps): void {
  const send = (reply: FastifyReply, viewer: Viewer | null): FastifyReply =>
    sendSession(reply, access, viewer);

  app.get(
    '/api/session',
    {
      config: { access: 'public' },
      schema: {
        tags: ['session'],
        summary: 'Get the current user and the available login methods',
        description:
          'The `viewer` field is null if the client is not logged in. The `ways` field lists the login methods and is empty if login is disabled.',
        response: { 200: SessionResponse },
      },
    },
    (request, reply) => send(reply, request.viewer),
  );

  app.post(
    '/api/session',
    {
      config: { access: 'public' },
      schema: {
        tags: ['session'],
        summary: 'Log in',
        description: `Exchanges a user name and password for a session cookie. On 429 and 503, Retry-After gives the delay in seconds.${CSRF_NOTE}`,
        body: LoginRequest,
        response: { 200: SessionResponse, 401: ApiError, 404: ApiError, 429: ApiError, 503: ApiError },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      if (passwords === null) return reply.code(404).send(NO_PASSWORDS);
      const credentials = LoginRequest.parse(request.body);
      const identity = await passwords.logIn(credentials, access.clientOf(request.raw).address);
      if (!identity.ok) {
        if (identity.error.kind === 'wrong') {
          const { why } = identity.error;
          // An unknown name can be a password that was typed into the wrong field.
          const name = why === 'no such account' ? null : credentials.name;
          audit.add('log-in-refused', { name, by: 'account' }, request.raw, why);
        }
        return sendLoginError(reply, identity.error);
      }
      if (request.viewer !== null) access.endSession(request.raw, request.viewer, 'this');
      const { viewer, cookies } = access.startSession(request.raw, identity.value);
      audit.add('log-in', viewer, request.raw);
      setCookies(reply, cookies);
      return send(reply, viewer);
    },
  );

  app.delete(
    '/api/session',
    {
      config: { access: 'public' },
      schema: {
        tags: ['session'],
        summary: 'Log out',
        description: `Also closes the streams and WebSockets of the session.${CSRF_NOTE}`,
        response: { 200: SessionResponse },
      },
    },
    (request, reply) => {
      const { viewer } = request;
      setCookies(reply, access.endSession(request.raw, viewer, 'this'));
      // There is no session to log out of, so skip the audit entry.
      if (viewer === null || viewer.session === null) return send(reply, viewer);
      audit.add('log-out', viewer, request.raw);
      return send(reply, null);
    },
  );

  app.delete(
    '/api/sessions',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['session'],
        summary: 'Log out of all sessions of the current user',
        description: CSRF_NOTE.trim(),
        response: { 200: SessionResponse, 409: ApiError },
      },
    },
    (request, reply) => {
      const viewer = viewerOf(request);
      if (viewer.session === null) return reply.code(409).send(NO_SESSION);
      setCookies(reply, access.endSession(request.raw, viewer, 'all'));
      audit.add('log-out-everywhere', viewer, request.raw);
      return send(reply, null);
    },
  );
}

const NO_PASSWORDS = apiError('no-log-in', 'Password login is not configured.');
const NO_SESSION = apiError('no-session', 'There is no session to log out from.');
const WRONG_CREDENTIALS = apiError(
  'wrong-credentials',
  'Incorrect user name or password.',
  'Both are case-sensitive.',
);
const BUSY_S = 5;

function sendLoginError(reply: FastifyReply, refusal: LoginRejection): FastifyReply {
  void reply.header('cache-control', 'no-store');
  if (refusal.kind === 'wrong') return reply.code(401).send(WRONG_CREDENTIALS);
  const waitS = refusal.kind === 'busy' ? BUSY_S : Math.ceil(refusal.waitMs / 1000);
  void reply.header('retry-after', String(waitS));
  const remedy = `Try again in ${waitS} s.`;
  return refusal.kind === 'busy'
    ? reply.code(503).send(apiError('busy', 'Too many concurrent logins.', remedy))
    : reply.code(429).send(apiError('too-many-attempts', 'Too many failed logins.', remedy));
}
