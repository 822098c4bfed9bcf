/** `/api/tokens` manages API tokens for clients that cannot log in interactively. */

import type { FastifyInstance } from 'fastify';
import type { IssuedToken } from '#core/auth/tokens.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { ApiError } from '#core/wire/api.ts';
import { Token, TokenDraft, CreateTokenResponse, TokensResponse } from '#core/wire/token.ts';
import {
  BODY_LIMIT,
  type TokenKind,
  type TokenRoutesDeps,
  createToken,
  listTokens,
  revokeToken,
} from './token-management.ts';

const WRITE_NOTE =
  ' Cannot be called with an API token. Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.';

export function registerTokens(app: FastifyInstance, deps: TokenRoutesDeps): void {
  app.get(
    '/api/tokens',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['tokens'],
        summary: 'List API tokens, newest first',
        description: 'Requires the operator role. Secrets are never returned.',
        response: { 200: TokensResponse, 404: ApiError, 503: ApiError },
      },
    },
    listTokens(deps, API_TOKEN),
  );

  app.post(
    '/api/tokens',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['tokens'],
        summary: 'Create an API token',
        description: `Requires the operator role. The \`clusters\` field is "all" or a list of cluster keys. The secret is returned only in this response. Send it as "Authorization: Bearer TOKEN".${WRITE_NOTE}`,
        body: TokenDraft,
        response: {
          201: CreateTokenResponse,
          400: ApiError,
          403: ApiError,
          404: ApiError,
          409: ApiError,
          503: ApiError,
        },
      },
      bodyLimit: BODY_LIMIT,
    },
    createToken(deps, API_TOKEN),
  );

  app.delete(
    '/api/tokens/:id',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['tokens'],
        summary: 'Revoke an API token',
        description: `Requires the operator role. Streams and WebSockets that use the token close immediately.${WRITE_NOTE}`,
        response: { 200: Token, 403: ApiError, 404: ApiError, 503: ApiError },
      },
    },
    revokeToken(deps, API_TOKEN),
  );
}

const LOGIN_DISABLED = apiError(
  'no-log-in',
  'Login is disabled, so API clients do not need a token.',
  'See the "access" section of rollcall.yaml.',
);

/** Returns null for a display link. */
const toToken = ({ role, lastSeenAtMs, ...issued }: IssuedToken): Token | null =>
  role === null ? null : { ...issued, role, lastUsedAtMs: lastSeenAtMs };

const API_TOKEN: TokenKind = {
  name: 'token',
  auditPrefix: 'token',
  // Otherwise a leaked token could create another one that outlives its revocation.
  isWritableByApiToken: false,
  loginDisabled: LOGIN_DISABLED,
  parseDraft: (body) => TokenDraft.parse(body),
  responses: {
    list: (issued): TokensResponse => ({
      tokens: issued.filter((each) => each.revokedAtMs === null).flatMap((each) => toToken(each) ?? []),
    }),
    created: (issued, secret) => ({ token: toToken(issued), secret }),
    revoked: toToken,
  },
};
