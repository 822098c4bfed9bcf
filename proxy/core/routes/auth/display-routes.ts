/**
 * `/api/displays` manages display links, which give an unattended screen read-only access to the wall
 * dashboard of selected clusters.
 */

import type { FastifyInstance, FastifyReply } from 'fastify';
import type { DisplayLoginError } from '#core/auth/tokens.ts';
import { DISPLAYS_UNREADABLE, DISPLAY_REVOKED } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { ApiError } from '#core/wire/api.ts';
import {
  Display,
  DisplayDraft,
  DisplayLoginRequest,
  CreateDisplayResponse,
  DisplaysResponse,
} from '#core/wire/display.ts';
import { SessionResponse } from '#core/wire/login.ts';
import { sendSession, setCookies } from './session-response.ts';
import {
  BODY_LIMIT,
  type TokenKind,
  type TokenRoutesDeps,
  createToken,
  listTokens,
  revokeToken,
} from './token-management.ts';

const CSRF_NOTE = ' Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.';

export function registerDisplays(app: FastifyInstance, deps: TokenRoutesDeps): void {
  app.get(
    '/api/displays',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['displays'],
        summary: 'List display links, newest first',
        description:
          'Requires the operator role. Includes links revoked in the last 400 days. Tokens are never returned.',
        response: { 200: DisplaysResponse, 404: ApiError, 503: ApiError },
      },
    },
    listTokens(deps, DISPLAY_LINK),
  );

  app.post(
    '/api/displays',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['displays'],
        summary: 'Create a display link',
        description: `Requires the operator role. The \`clusters\` field is "all" or a list of cluster keys. The token is returned only in this response. The link is /wall#display=TOKEN. A link that an API token creates ends when that token is revoked or expires.${CSRF_NOTE}`,
        body: DisplayDraft,
        response: {
          201: CreateDisplayResponse,
          400: ApiError,
          401: ApiError,
          404: ApiError,
          409: ApiError,
          503: ApiError,
        },
      },
      bodyLimit: BODY_LIMIT,
    },
    createToken(deps, DISPLAY_LINK),
  );

  app.delete(
    '/api/displays/:id',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['displays'],
        summary: 'Revoke a display link',
        description: `Requires the operator role. Sessions and streams that use the link end immediately.${CSRF_NOTE}`,
        response: { 200: Display, 404: ApiError, 503: ApiError },
      },
    },
    revokeToken(deps, DISPLAY_LINK),
  );

  app.post(
    '/api/displays/session',
    {
      config: { access: 'public' },
      schema: {
        tags: ['displays'],
        summary: 'Log in with a display link',
        description: `Exchanges the token of a display link for a session cookie, which replaces any existing session. Invalid tokens are rate limited by IP address. On 429, Retry-After gives the delay in seconds.${CSRF_NOTE}`,
        body: DisplayLoginRequest,
        response: { 200: SessionResponse, 401: ApiError, 404: ApiError, 429: ApiError, 503: ApiError },
      },
    },
    (request, reply) => {
      const { access, tokens, audit } = deps;
      if (tokens === null) return reply.code(404).send(LOGIN_DISABLED);
      const { token } = DisplayLoginRequest.parse(request.body);
      const result = tokens.authenticateDisplay(token, access.clientOf(request.raw).address);
      if (!result.ok) {
        if (result.error.kind === 'unknown') {
          audit.add('log-in-refused', { name: null, by: 'display' }, request.raw, 'no such display link');
        }
        return sendDisplayLoginError(reply, result.error);
      }
      // If a user is logged in, revoke their session. An existing display session needs no revocation and is
      // simply replaced, which happens each time a kiosk starts.
      if (request.viewer !== null && request.viewer.by !== 'display') {
        access.endSession(request.raw, request.viewer, 'this');
      }
      const { viewer, cookies } = access.startSession(request.raw, result.value.identity);
      if (result.value.first) audit.add('display-link-used', viewer, request.raw);
      setCookies(reply, cookies);
      return sendSession(reply, access, viewer);
    },
  );
}

const LOGIN_DISABLED = apiError(
  'no-log-in',
  'Login is disabled, so walls do not need a display link.',
  'See the "access" section of rollcall.yaml.',
);

const DISPLAY_LINK: TokenKind = {
  name: 'display',
  auditPrefix: 'display-link',
  isWritableByApiToken: true,
  loginDisabled: LOGIN_DISABLED,
  parseDraft: (body) => ({ ...DisplayDraft.parse(body), role: null, forMs: null }),
  responses: {
    list: (displays): DisplaysResponse => ({ displays }),
    created: (display, token): CreateDisplayResponse => ({ display, token }),
    revoked: (display): Display => display,
  },
};

const UNKNOWN_LINK = apiError(
  'unknown-display',
  'This display link is not valid.',
  'Check that you copied the whole link. An operator can create a new one at /help/wall.',
);

function sendDisplayLoginError(reply: FastifyReply, refusal: DisplayLoginError): FastifyReply {
  void reply.header('cache-control', 'no-store');
  if (refusal.kind === 'unreadable') return reply.code(503).send(DISPLAYS_UNREADABLE);
  if (refusal.kind === 'revoked') return reply.code(401).send(DISPLAY_REVOKED);
  if (refusal.kind === 'unknown') return reply.code(401).send(UNKNOWN_LINK);
  const waitS = Math.ceil(refusal.waitMs / 1000);
  return reply
    .code(429)
    .header('retry-after', String(waitS))
    .send(
      apiError('too-many-attempts', UNKNOWN_LINK.message, `${UNKNOWN_LINK.remedy} Try again in ${waitS} s.`),
    );
}
