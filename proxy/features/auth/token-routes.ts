/** `/api/tokens` manages API tokens for clients that cannot log in interactively. */
import type { FastifyInstance } from 'fastify';
import type { Authenticator } from '../../auth/authenticator.ts';
import type { Audit } from '../../http/audit.ts';
import { DISPLAYS_UNREADABLE, NOT_ALLOWED, viewerOf } from '../../http/plugins/authorize.ts';
import { apiError } from '../../http/plugins/errors.ts';
import { ApiError } from '../../wire/api.ts';
import { Token, TokenDraft, CreateTokenResponse, TokensResponse } from '../../wire/token.ts';
import { canManageToken, tokenAuditDetail, sendCreateTokenError, revoke } from './token-management.ts';
import { TOKEN_LIFETIME, validateTokenDraft } from './token-draft.ts';
import type { IssuedToken, Tokens } from '../../auth/tokens.ts';

/** `tokens` is null if login is disabled. */
export type TokenRoutesDeps = {
  access: Authenticator;
  tokens: Tokens | null;
  audit: Audit;
  clusters(): readonly string[];
  now(): number;
};

/** Large enough for a long list of cluster keys. */
const BODY_LIMIT = 32 * 1024;
const WRITE_NOTE =
  ' Cannot be called with an API token. Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.';

export function registerTokens(
  app: FastifyInstance,
  { access, tokens, audit, clusters: allKeys, now }: TokenRoutesDeps,
): void {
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
    (request, reply) => {
      if (tokens === null) return reply.code(404).send(LOGIN_DISABLED);
      const list = tokens.list();
      if (list === null) return reply.code(503).send(DISPLAYS_UNREADABLE);
      const { clusters } = viewerOf(request);
      const response: TokensResponse = {
        tokens: list
          .filter((each) => each.revokedAtMs === null && canManageToken(clusters, each))
          .flatMap((each) => toToken(each) ?? []),
      };
      return reply.header('cache-control', 'no-store').send(response);
    },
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
    async (request, reply) => {
      if (tokens === null) return reply.code(404).send(LOGIN_DISABLED);
      const viewer = viewerOf(request);
      // API tokens may not create tokens. Otherwise a leaked token could create another one that outlives its
      // revocation.
      if (viewer.by === 'token') return reply.code(403).send(NOT_ALLOWED);
      const { role, forMs, ...rest } = TokenDraft.parse(request.body);
      const draft = validateTokenDraft(rest, allKeys(), viewer.clusters);
      if (!draft.ok) return reply.code(400).send(draft.error);
      const { shortestMs, longestMs } = TOKEN_LIFETIME;
      if (forMs !== null && !(forMs >= shortestMs && forMs <= longestMs))
        return reply.code(400).send(BAD_LIFETIME);
      const expiresAtMs = forMs === null ? null : now() + Math.round(forMs);
      const created = await tokens.create({ ...draft.value, role, expiresAtMs }, viewer.name);
      if (!created.ok) return sendCreateTokenError(reply, created.error);
      const { issued, secret } = created.value;
      audit.add('token-made', viewer, request.raw, tokenAuditDetail(issued));
      return reply
        .code(201)
        .header('cache-control', 'no-store')
        .send({ token: toToken(issued), secret });
    },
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
    async (request, reply) => {
      if (tokens === null) return reply.code(404).send(LOGIN_DISABLED);
      if (viewerOf(request).by === 'token') return reply.code(403).send(NOT_ALLOWED);
      const revoked = await revoke({ tokens, access, audit }, request, reply, 'token');
      return revoked === null ? reply : reply.header('cache-control', 'no-store').send(toToken(revoked));
    },
  );
}

const LOGIN_DISABLED = apiError(
  'no-log-in',
  'Login is disabled, so API clients do not need a token.',
  'See the "access" section of rollcall.yaml.',
);

const BAD_LIFETIME = apiError(
  'bad-time',
  'The token lifetime must be between 1 second and 3650 days.',
  'Set "forMs" to null for a token that never expires.',
);

/** Returns null for a display link. */
const toToken = ({ role, lastSeenAtMs, ...issued }: IssuedToken): Token | null =>
  role === null ? null : { ...issued, role, lastUsedAtMs: lastSeenAtMs };
