/** Route logic shared by display links and API tokens. */
import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Authenticator } from '../../auth/authenticator.ts';
import type { Audit } from '../../http/audit.ts';
import { DISPLAYS_UNREADABLE, viewerOf } from '../../http/plugins/authorize.ts';
import { apiError } from '../../http/plugins/errors.ts';
import { type VisibleClusters, canSeeCluster } from '../../auth/viewer.ts';
import type { DisplayDraft } from '../../wire/display.ts';
import { type IssuedToken, type CreateTokenError, MAX_TOKENS, type Tokens } from '../../auth/tokens.ts';

const Params = z.object({ id: z.string() });

/** A user can manage a token only if they have access to all of its clusters. */
export const canManageToken = (visibleClusters: VisibleClusters, { clusters }: IssuedToken): boolean =>
  visibleClusters === 'all' ||
  (clusters !== 'all' && clusters.every((key) => canSeeCluster(visibleClusters, key)));

export const tokenAuditDetail = ({ name, clusters }: DisplayDraft): string =>
  `${name}, for ${clusters === 'all' ? 'all clusters' : clusters.join(', ')}`;

export function sendCreateTokenError(reply: FastifyReply, refusal: CreateTokenError): FastifyReply {
  if (refusal.kind === 'unreadable') return reply.code(503).send(DISPLAYS_UNREADABLE);
  if (refusal.kind === 'not-kept') {
    const message = `The token could not be saved: ${refusal.message}`;
    return reply.code(503).send(apiError('history-unavailable', message, 'Try again later.'));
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

/** Revokes the token with the ID in the path. Returns null if an error response was sent. */
export async function revoke(
  { tokens, access, audit }: { tokens: Tokens; access: Authenticator; audit: Audit },
  request: FastifyRequest,
  reply: FastifyReply,
  kind: 'display' | 'token',
): Promise<IssuedToken | null> {
  const viewer = viewerOf(request);
  const { id } = Params.parse(request.params);
  const list = tokens.list();
  const found = list?.find(
    (each) =>
      each.id === id &&
      (each.role === null) === (kind === 'display') &&
      canManageToken(viewer.clusters, each),
  );
  if (found === undefined) {
    if (list === null) reply.code(503).send(DISPLAYS_UNREADABLE);
    else reply.code(404).send(apiError(`unknown-${kind}`, `There is no such ${kind}.`));
    return null;
  }
  const revoked = await tokens.revoke(found);
  // The revocation takes effect even if it could not be saved.
  access.checkSessions();
  if (found.revokedAtMs === null) {
    audit.add(
      kind === 'display' ? 'display-link-revoked' : 'token-revoked',
      viewer,
      request.raw,
      tokenAuditDetail(found),
    );
  }
  if (revoked.ok) return revoked.value;
  const message = `The token was revoked, but the change could not be saved: ${revoked.error.message}`;
  const remedy = 'Revoke it again later, or it will become valid again when Rollcall restarts.';
  reply.code(503).send(apiError('history-unavailable', message, remedy));
  return null;
}
