/** What is the same whether an operator decides about a display link or about the token of a program. */
import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Access } from '../../auth/authenticator.ts';
import type { Audit } from '../../http/audit.ts';
import { DISPLAYS_UNREADABLE, viewerOf } from '../../http/plugins/authorize.ts';
import { apiError } from '../../http/plugins/errors.ts';
import { type VisibleClusters, sees } from '../../auth/viewer.ts';
import type { DisplayDraft } from '../../wire/display.ts';
import { type Issued, type MakeRefusal, MOST_TOKENS, type Tokens } from '../../auth/tokens.ts';

const Params = z.object({ id: z.string() });

/** Whether somebody may decide about a token for these clusters. */
export const covers = (sight: VisibleClusters, { clusters }: Issued): boolean =>
  sight === 'all' || (clusters !== 'all' && clusters.every((key) => sees(sight, key)));

/** For the audit log. */
export const detailOf = ({ name, clusters }: DisplayDraft): string =>
  `${name}, for ${clusters === 'all' ? 'all clusters' : clusters.join(', ')}`;

export function refuseMaking(reply: FastifyReply, refusal: MakeRefusal): FastifyReply {
  if (refusal.kind === 'unreadable') return reply.code(503).send(DISPLAYS_UNREADABLE);
  if (refusal.kind === 'not-kept') {
    const message = `It could not be kept: ${refusal.message}`;
    return reply.code(503).send(apiError('history-unavailable', message, 'Try again later.'));
  }
  if (refusal.kind === 'name-taken') {
    const message = 'There is a token of this name already.';
    return reply
      .code(409)
      .send(apiError('name-taken', message, 'Choose another name, or revoke that one first.'));
  }
  const message = `There are ${MOST_TOKENS} display links and tokens already.`;
  return reply.code(409).send(apiError('too-many-displays', message, 'Revoke one that nobody uses.'));
}

/** Revokes one for whoever asks for it, by the id in the path; null: that was refused. */
export async function revoke(
  { tokens, access, audit }: { tokens: Tokens; access: Access; audit: Audit },
  request: FastifyRequest,
  reply: FastifyReply,
  kind: 'display' | 'token',
): Promise<Issued | null> {
  const viewer = viewerOf(request);
  const { id } = Params.parse(request.params);
  const list = tokens.list();
  const found = list?.find(
    (each) =>
      each.id === id && (each.role === null) === (kind === 'display') && covers(viewer.clusters, each),
  );
  if (found === undefined) {
    if (list === null) reply.code(503).send(DISPLAYS_UNREADABLE);
    else reply.code(404).send(apiError(`unknown-${kind}`, `There is no such ${kind}.`));
    return null;
  }
  const revoked = await tokens.revoke(found);
  // Also what could not be kept was done.
  access.look();
  if (found.revokedAtMs === null) {
    audit.add(
      kind === 'display' ? 'display-link-revoked' : 'token-revoked',
      viewer,
      request.raw,
      detailOf(found),
    );
  }
  if (revoked.ok) return revoked.value;
  const message = `It is revoked, but that could not be kept: ${revoked.error.message}`;
  const remedy = 'Revoke it again later: after the next start of Rollcall it would hold again.';
  reply.code(503).send(apiError('history-unavailable', message, remedy));
  return null;
}
