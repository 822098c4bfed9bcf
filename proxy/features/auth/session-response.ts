import type { FastifyReply } from 'fastify';
import type { SessionAnswer } from '../../wire/log-in.ts';
import type { Access } from '../../auth/authenticator.ts';
import { type Viewer, shown } from '../../auth/viewer.ts';

export const sendSession = (reply: FastifyReply, access: Access, viewer: Viewer | null): FastifyReply =>
  reply.header('cache-control', 'no-store').send({
    viewer: viewer === null ? null : shown(viewer),
    ways: [...access.ways],
    canLogOut: viewer !== null && viewer.session !== null,
    provider: access.provider,
    refused: viewer === null ? access.refusalOf(reply.request.raw) : null,
  } satisfies SessionAnswer);

/** Replaces any session renewal cookie that is already set on the reply. */
export const setCookie = (reply: FastifyReply, cookie: string): void => {
  void reply.removeHeader('set-cookie').header('set-cookie', cookie);
};
