/** The handlers shared by display links and API tokens. */

import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import { type Authenticator, readApiToken } from '#core/auth/authenticator.ts';
import {
  type IssuedToken,
  type CreateTokenError,
  MAX_TOKENS,
  type Tokens,
  dependentLinks,
} from '#core/auth/tokens.ts';
import { type VisibleClusters, canSeeCluster } from '#core/auth/viewer.ts';
import { remedyFor } from '#core/history/remedy.ts';
import type { Audit } from '#core/http/audit.ts';
import { DISPLAYS_UNREADABLE, NOT_ALLOWED, TOKEN_REFUSED, viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import type { ApiError } from '#core/wire/api.ts';
import type { DisplayDraft } from '#core/wire/display.ts';
import { TOKEN_LIFETIME, tokenAuditDetail, validateTokenDraft } from './token-draft.ts';

/** `tokens` is null if login is disabled. */
export type TokenRoutesDeps = {
  access: Authenticator;
  tokens: Tokens | null;
  audit: Audit;
  clusters(): readonly string[];
  now(): number;
};

/** Configures the shared handlers for display links or for API tokens. */
export type TokenKind = {
  name: 'display' | 'token';
  auditPrefix: 'display-link' | 'token';
  /** Whether a request that uses an API token may create and revoke this kind. */
  isWritableByApiToken: boolean;
  loginDisabled: ApiError;
  parseDraft(body: unknown): DisplayDraft & { role: IssuedToken['role']; forMs: number | null };
  responses: {
    list(issued: IssuedToken[]): unknown;
    created(issued: IssuedToken, secret: string): unknown;
    revoked(issued: IssuedToken): unknown;
  };
};

type Handler = (request: FastifyRequest, reply: FastifyReply) => FastifyReply | Promise<FastifyReply>;

/** Large enough for a long list of cluster keys. */
export const BODY_LIMIT = 32 * 1024;

const BAD_LIFETIME = apiError(
  'bad-time',
  'The token lifetime must be between 1 second and 3650 days.',
  'Set "forMs" to null for a token that never expires.',
);

const Params = z.object({ id: z.string() });

/** A user can manage a token only if they have access to all of its clusters. */
const canManageToken = (visibleClusters: VisibleClusters, { clusters }: IssuedToken): boolean =>
  visibleClusters === 'all' ||
  (clusters !== 'all' && clusters.every((key) => canSeeCluster(visibleClusters, key)));

/** Returns undefined if the tokens could not be loaded. */
function manageableTokens(
  tokens: Tokens,
  { name }: TokenKind,
  request: FastifyRequest,
): IssuedToken[] | undefined {
  const { clusters } = viewerOf(request);
  return tokens
    .list()
    ?.filter((each) => (each.role === null) === (name === 'display') && canManageToken(clusters, each));
}

function sendCreateTokenError(reply: FastifyReply, refusal: CreateTokenError): FastifyReply {
  if (refusal.kind === 'unreadable') return reply.code(503).send(DISPLAYS_UNREADABLE);
  if (refusal.kind === 'not-kept') {
    const message = `The token could not be saved: ${refusal.failure.message}`;
    return reply.code(503).send(apiError('history-unavailable', message, remedyFor(refusal.failure)));
  }
  if (refusal.kind === 'name-taken') {
    const message = 'A token with this name already exists.';
    return reply
      .code(409)
      .send(apiError('name-taken', message, 'Choose another name, or revoke that one first.'));
  }
  const message = `The limit of ${MAX_TOKENS} display links and tokens has been reached.`;
  return reply.code(409).send(apiError('too-many-displays', message, 'Revoke an unused one.'));
}

export const listTokens =
  ({ tokens }: TokenRoutesDeps, kind: TokenKind): Handler =>
  (request, reply) => {
    if (tokens === null) return reply.code(404).send(kind.loginDisabled);
    const list = manageableTokens(tokens, kind, request);
    if (list === undefined) return reply.code(503).send(DISPLAYS_UNREADABLE);
    return reply.header('cache-control', 'no-store').send(kind.responses.list(list));
  };

export const createToken =
  (deps: TokenRoutesDeps, kind: TokenKind): Handler =>
  async (request, reply) => {
    const { tokens, audit, clusters, now } = deps;
    if (tokens === null) return reply.code(404).send(kind.loginDisabled);
    const viewer = viewerOf(request);
    if (viewer.by === 'token' && !kind.isWritableByApiToken) return reply.code(403).send(NOT_ALLOWED);
    const { role, forMs, ...rest } = kind.parseDraft(request.body);
    const draft = validateTokenDraft(rest, clusters(), viewer.clusters);
    if (!draft.ok) return reply.code(400).send(draft.error);
    const { shortestMs, longestMs } = TOKEN_LIFETIME;
    if (forMs !== null && !(forMs >= shortestMs && forMs <= longestMs))
      return reply.code(400).send(BAD_LIFETIME);
    const apiToken = readApiToken(request.headers);
    const parentId = apiToken === null ? undefined : (tokens.identifyApiToken(apiToken)?.mark ?? null);
    // The token can be revoked while the request body is being received.
    if (parentId === null) return reply.code(401).send(TOKEN_REFUSED);
    const expiresAtMs = forMs === null ? null : now() + Math.round(forMs);
    const created = await tokens.create({ ...draft.value, role, expiresAtMs }, viewer, parentId);
    if (!created.ok) return sendCreateTokenError(reply, created.error);
    const { issued, secret } = created.value;
    audit.add(`${kind.auditPrefix}-made`, viewer, request.raw, tokenAuditDetail(issued));
    return reply.code(201).header('cache-control', 'no-store').send(kind.responses.created(issued, secret));
  };

export const revokeToken =
  ({ tokens, access, audit }: TokenRoutesDeps, kind: TokenKind): Handler =>
  async (request, reply) => {
    if (tokens === null) return reply.code(404).send(kind.loginDisabled);
    const viewer = viewerOf(request);
    if (viewer.by === 'token' && !kind.isWritableByApiToken) return reply.code(403).send(NOT_ALLOWED);
    const { id } = Params.parse(request.params);
    const list = manageableTokens(tokens, kind, request);
    if (list === undefined) return reply.code(503).send(DISPLAYS_UNREADABLE);
    const found = list.find((each) => each.id === id);
    if (found === undefined)
      return reply.code(404).send(apiError(`unknown-${kind.name}`, `There is no such ${kind.name}.`));
    const links = dependentLinks(tokens, found);
    const revoked = await tokens.revoke(found);
    // The revocation takes effect even if it could not be saved.
    access.checkSessions();
    if (found.revokedAtMs === null)
      audit.add(`${kind.auditPrefix}-revoked`, viewer, request.raw, tokenAuditDetail(found));
    for (const link of links) audit.add('display-link-revoked', viewer, request.raw, tokenAuditDetail(link));
    if (revoked.ok)
      return reply.header('cache-control', 'no-store').send(kind.responses.revoked(revoked.value));
    const message = `The token was revoked, but the change could not be saved: ${revoked.error.message}`;
    const remedy = 'Revoke it again later, or it will become valid again when Rollcall restarts.';
    return reply.code(503).send(apiError('history-unavailable', message, remedy));
  };
