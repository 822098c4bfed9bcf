/** `/api/tokens`: by which programs are known that can't log in. */
import type { FastifyInstance } from 'fastify';
import type { Access } from '../../auth/authenticator.ts';
import type { Audit } from '../../http/audit.ts';
import { DISPLAYS_UNREADABLE, NOT_ALLOWED, viewerOf } from '../../http/plugins/authorize.ts';
import { apiError } from '../../http/plugins/errors.ts';
import { ApiError } from '../../wire/api.ts';
import { Token, TokenDraft, TokenMade, TokensAnswer } from '../../wire/token.ts';
import { covers, detailOf, refuseMaking, revoke } from './token-management.ts';
import { TOKEN_LASTS, draftOf } from './token-draft.ts';
import type { Issued, Tokens } from '../../auth/tokens.ts';

/** `tokens` null: nobody has to log in, programs neither. */
export type TokenRoutesDeps = {
  access: Access;
  tokens: Tokens | null;
  audit: Audit;
  clusters(): readonly string[];
  now(): number;
};

/** Room for the keys of many clusters. */
const BODY_LIMIT = 32 * 1024;
const WRITES =
  ' Not for programs that have a token themselves. A page of ours proves itself by its Origin; a program sends the header X-Rollcall: 1.';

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
        summary: 'Which tokens of programs there are, the newest first',
        description: 'For operators. The tokens themselves are never told.',
        response: { 200: TokensAnswer, 404: ApiError, 503: ApiError },
      },
    },
    (request, reply) => {
      if (tokens === null) return reply.code(404).send(NO_LOG_IN);
      const list = tokens.list();
      if (list === null) return reply.code(503).send(DISPLAYS_UNREADABLE);
      const { clusters } = viewerOf(request);
      const answer: TokensAnswer = {
        tokens: list
          .filter((each) => each.revokedAtMs === null && covers(clusters, each))
          .flatMap((each) => toToken(each) ?? []),
      };
      return reply.header('cache-control', 'no-store').send(answer);
    },
  );

  app.post(
    '/api/tokens',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['tokens'],
        summary: 'Makes a token for a program',
        description: `For operators. clusters: "all", or keys. The token is in this answer and never told again; it is sent as "Authorization: Bearer TOKEN".${WRITES}`,
        body: TokenDraft,
        response: {
          201: TokenMade,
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
      if (tokens === null) return reply.code(404).send(NO_LOG_IN);
      const viewer = viewerOf(request);
      // One that leaked could otherwise outlive that it is revoked.
      if (viewer.by === 'token') return reply.code(403).send(NOT_ALLOWED);
      const { role, forMs, ...rest } = TokenDraft.parse(request.body);
      const draft = draftOf(rest, allKeys(), viewer.clusters);
      if (!draft.ok) return reply.code(400).send(draft.error);
      const { shortestMs, longestMs } = TOKEN_LASTS;
      if (forMs !== null && !(forMs >= shortestMs && forMs <= longestMs))
        return reply.code(400).send(BAD_TIME);
      const expiresAtMs = forMs === null ? null : now() + Math.round(forMs);
      const made = await tokens.make({ ...draft.value, role, expiresAtMs }, viewer.name);
      if (!made.ok) return refuseMaking(reply, made.error);
      const { issued, secret } = made.value;
      audit.add('token-made', viewer, request.raw, detailOf(issued));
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
        summary: 'Revokes the token of a program',
        description: `For operators. What the program has open ends at once.${WRITES}`,
        response: { 200: Token, 403: ApiError, 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      if (tokens === null) return reply.code(404).send(NO_LOG_IN);
      if (viewerOf(request).by === 'token') return reply.code(403).send(NOT_ALLOWED);
      const revoked = await revoke({ tokens, access, audit }, request, reply, 'token');
      return revoked === null ? reply : reply.header('cache-control', 'no-store').send(toToken(revoked));
    },
  );
}

const NO_LOG_IN = apiError(
  'no-log-in',
  'There is no log-in here, so programs need no token.',
  'See access in rollcall.yaml.',
);

const BAD_TIME = apiError(
  'bad-time',
  'A token holds from a second to 3650 days.',
  'forMs: null is until it is revoked.',
);

/** Null: it is that of a display link. */
const toToken = ({ role, lastSeenAtMs, ...issued }: Issued): Token | null =>
  role === null ? null : { ...issued, role, lastUsedAtMs: lastSeenAtMs };
