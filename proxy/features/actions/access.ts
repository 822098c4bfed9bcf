/** Authorization and error responses that the routes for actions and rolling maintenance share. */

import type { FastifyRequest } from 'fastify';
import type { Authenticator } from '#core/auth/authenticator.ts';
import type { Viewer } from '#core/auth/viewer.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { ApiError } from '#core/wire/api.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { Requester } from './stored-run.ts';

export const CSRF_NOTE =
  ' The body is JSON. Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.';
export const ERROR_RESPONSES = {
  400: ApiError,
  403: ApiError,
  404: ApiError,
  413: ApiError,
  415: ApiError,
  503: ApiError,
};

/** Returns why the user cannot start actions in the cluster and how to fix it, or null if they can. */
export function refusalFor({ role, by }: Viewer, cluster: Cluster): string | null {
  if (role !== 'operator') return 'Actions require the operator role, and your role is viewer.';
  const actor = cluster.actor();
  if (actor === null)
    return `Actions are disabled here. To enable them, run ${INVOCATION.command} setup --actions (docs/actions.md).`;
  if (by === 'open' && !actor.withoutLogIn)
    return 'Actions require a login. Configure "access" in rollcall.yaml, or set "withoutLogIn" for local use only (docs/actions.md).';
  return null;
}

export const unreachable = ({ message }: Failure): ApiError =>
  apiError('cluster-unreachable', `The request to the server failed: ${message}`, 'Try again.');

export const actionsDenied = (refusal: string): ApiError => apiError('actions-refused', refusal);

export function requesterOf(request: FastifyRequest, access: Authenticator): Requester {
  const { name, by } = viewerOf(request);
  return { name, by, address: access.clientOf(request.raw).address };
}
