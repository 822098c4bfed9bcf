import type { FastifyReply } from 'fastify';
import type { Authenticator } from '#core/auth/authenticator.ts';
import { type Viewer, toSessionViewer } from '#core/auth/viewer.ts';
import type { SessionResponse } from '#core/wire/login.ts';

export const sendSession = (
  reply: FastifyReply,
  access: Authenticator,
  viewer: Viewer | null,
): FastifyReply =>
  reply.header('cache-control', 'no-store').send({
    viewer: viewer === null ? null : toSessionViewer(viewer),
    ways: [...access.loginMethods],
    canLogOut: viewer !== null && viewer.session !== null,
    provider: access.provider,
    refused: viewer === null ? access.headerAuthError(reply.request.raw) : null,
  } satisfies SessionResponse);

/** Replaces any session renewal cookie that is already set on the reply. */
export const setCookies = (reply: FastifyReply, cookies: readonly string[]): void => {
  void reply.removeHeader('set-cookie');
  for (const cookie of cookies) void reply.header('set-cookie', cookie);
};
