/** Enforces the access level that each route declares. The server fails to start if a route declares none. */

import type { IncomingMessage } from 'node:http';
import type { FastifyInstance, FastifyReply, FastifyRequest, RouteOptions } from 'fastify';
import { type Authenticator, readApiToken } from '#core/auth/authenticator.ts';
import { type RouteAccess, type Viewer, allows, canSeeCluster } from '#core/auth/viewer.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { ApiError } from '#core/wire/api.ts';
import type { HeaderAuthRejection } from '#core/wire/login.ts';
import { apiError, isLxdPath, isPagePath, sendError, unknownCluster } from './errors.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    access?: RouteAccess;
  }
  interface FastifyInstance {
    /** The origin of `publicUrl`, or null if none is configured. */
    publicOrigin: string | null;
  }
  interface FastifyRequest {
    /** Null for an unauthenticated request, which can only reach public routes. */
    viewer: Viewer | null;
    /** Whether the client is known to use HTTPS. */
    secure: boolean;
  }
}

/** Returns the authenticated user. Use it only in routes that are not public. */
export function viewerOf({ viewer }: FastifyRequest): Viewer {
  if (viewer === null)
    throw new Error('viewerOf() was called for an unauthenticated request on a public route');
  return viewer;
}

/** Unauthenticated clients must not see paths on the host. */
const CREATE_TOKEN = `${INVOCATION.publicCommand} token create NAME`;

const NOT_LOGGED_IN = apiError(
  'not-logged-in',
  'You are not logged in.',
  `Log in at /login. A program must send an API token in the header "Authorization: Bearer TOKEN". An operator can create one with ${CREATE_TOKEN} or at /settings/tokens.`,
);
/** LXD's error format has no field for the remedy. */
const NOT_LOGGED_IN_LXD = { ...NOT_LOGGED_IN, message: `${NOT_LOGGED_IN.message} ${NOT_LOGGED_IN.remedy}` };
export const TOKEN_REFUSED = apiError(
  'token-refused',
  'This token is not valid: it is unknown, revoked or expired, or its creator has no access.',
  `An operator can create a new one with ${CREATE_TOKEN} or at /settings/tokens.`,
);
export const NOT_ALLOWED = apiError(
  'not-allowed',
  'Your role does not allow this.',
  'The operator role is required. See the "access" section of rollcall.yaml.',
);

export const DISPLAY_REVOKED = apiError(
  'display-revoked',
  'This display link was revoked.',
  'An operator can create a new one at /help/wall.',
);
export const DISPLAYS_UNREADABLE = apiError(
  'displays-unreadable',
  'Rollcall cannot read its list of display links and tokens.',
  'See the log for details. Rollcall retries automatically.',
);
const LIVE_DATA_ONLY = apiError('not-allowed', 'A display link can only access live data.');

/** The only query parameters that a display link may use. */
const DISPLAY_QUERY_PARAMS: ReadonlySet<string> = new Set(['cluster', 'compress', 'once']);
const HEADER_AUTH_ERRORS: Record<HeaderAuthRejection, ApiError> = {
  'no-role': apiError(
    'no-role',
    'The reverse proxy authenticated you, but you have no role in Rollcall.',
    'An operator can assign a role to you or your group. See the "access" section of rollcall.yaml.',
  ),
  'doubled-header': apiError(
    'doubled-header',
    'The reverse proxy sent the user or groups header more than once.',
    'Configure it to replace the header instead of appending to it.',
  ),
  'garbled-header': apiError(
    'garbled-header',
    'The reverse proxy sent a user name that is not valid.',
    'The header must contain one name of up to 64 visible characters, in UTF-8, without commas.',
  ),
};

/**
 * Returns the status and error for an unauthenticated request. Display links get a specific error, because
 * they run on unattended screens that must show why access ended.
 */
export function unauthenticatedError(
  access: Authenticator,
  request: IncomingMessage,
): { status: 401 | 403 | 503; error: ApiError } {
  const tokenError = access.tokenError(request);
  if (tokenError === 'unreadable') return { status: 503, error: DISPLAYS_UNREADABLE };
  if (tokenError === 'revoked') return { status: 401, error: DISPLAY_REVOKED };
  if (readApiToken(request.headers) !== null) return { status: 401, error: TOKEN_REFUSED };
  const refusal = access.headerAuthError(request);
  return refusal === null
    ? { status: 401, error: isLxdPath(request.url ?? '') ? NOT_LOGGED_IN_LXD : NOT_LOGGED_IN }
    : { status: 403, error: HEADER_AUTH_ERRORS[refusal] };
}

/** `clusters` returns the keys of all clusters. */
export function registerAuthorization(
  app: FastifyInstance,
  { access, clusters }: { access: Authenticator; clusters(): readonly string[] },
): void {
  const routes: RouteOptions[] = [];
  app.decorate('publicOrigin', access.publicOrigin);
  app.decorateRequest('viewer', null);
  app.decorateRequest('secure', false);
  app.addHook('onRoute', (route) => {
    routes.push(route);
    documentAuthErrors(route);
  });
  app.addHook('onReady', async () => {
    const undeclared = routes.filter(({ config }) => config?.access === undefined);
    const named = undeclared.map(({ method, url }) => `${String(method)} ${url}`);
    if (named.length > 0) throw new Error(`no access is declared for ${named.join(', ')}`);
  });

  // Send `Vary: Cookie` so that the Back button cannot show cached data after logout.
  app.addHook('onSend', async ({ viewer }, reply) => {
    if (viewer === null || viewer.session === null) return;
    const vary = reply.getHeader('vary');
    void reply.header('vary', vary === undefined ? 'cookie' : `${String(vary)}, cookie`);
  });

  // Unlike Basic, the Bearer scheme opens no password prompt in browsers (RFC 6750, 3).
  app.addHook('onSend', async ({ headers }, reply) => {
    if (reply.statusCode !== 401) return;
    const error = readApiToken(headers) === null ? '' : ', error="invalid_token"';
    void reply.header('www-authenticate', `Bearer realm="Rollcall"${error}`);
  });

  app.addHook('onRequest', async (request, reply) => {
    const viewer = access.viewerOf(request.raw);
    request.viewer = viewer;
    request.secure = access.clientOf(request.raw).secure;
    const required = accessOf(request);
    if (required === 'public') return undefined;
    if (viewer === null) {
      const { status, error } = unauthenticatedError(access, request.raw);
      return sendError(request, reply, status, error);
    }
    if (!allows(required, viewer)) return sendError(request, reply, 403, NOT_ALLOWED);
    if (
      viewer.by === 'display' &&
      Object.keys(new Object(request.query)).some((each) => !DISPLAY_QUERY_PARAMS.has(each))
    )
      return sendError(request, reply, 403, LIVE_DATA_ONLY);
    for (const cookie of access.renewal(request.raw, viewer)) void reply.header('set-cookie', cookie);
    return rejectHiddenCluster(request, reply, viewer, clusters());
  });
}

/** Adds the 401 and 403 responses to the route's OpenAPI schema. */
function documentAuthErrors(route: RouteOptions): void {
  const { config, schema } = route;
  if (config?.access === undefined || config.access === 'public') return;
  if (typeof schema?.response !== 'object' || schema.response === null) return;
  route.schema = { ...schema, response: { 401: ApiError, 403: ApiError, ...schema.response } };
}

/** Unknown page URLs are public so that the app can show its 404 page. Other unknown URLs require login. */
function accessOf(request: FastifyRequest): RouteAccess {
  const { config } = request.routeOptions;
  if (!request.is404) return config.access ?? 'operator';
  return isPagePath(request) ? 'public' : 'viewer';
}

/** Responds as if the cluster did not exist when the user has no access to it. */
function rejectHiddenCluster(
  request: FastifyRequest,
  reply: FastifyReply,
  { clusters }: Viewer,
  allKeys: readonly string[],
): FastifyReply | undefined {
  const { params } = request;
  if (clusters === 'all' || typeof params !== 'object' || params === null || !('cluster' in params)) {
    return undefined;
  }
  const cluster = String(params.cluster);
  if (clusters.includes(cluster)) return undefined;
  const visibleKeys = allKeys.filter((key) => canSeeCluster(clusters, key));
  return sendError(request, reply, 404, unknownCluster(cluster, visibleKeys));
}
