/** The routes under `/api/clusters/:cluster/actions`. */

import type { FastifyInstance } from 'fastify';
import type { Authenticator } from '#core/auth/authenticator.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { requireSameOrigin } from '#core/http/plugins/same-origin.ts';
import { requireJson } from '#core/http/request/body.ts';
import { ClusterParams, resolveCluster } from '#core/http/request/cluster.ts';
import {
  ActionPreview,
  ActionRequest,
  ActionStarted,
  ActionsResponse,
  JoinTokens,
  PreviewRequest,
} from '#core/wire/action.ts';
import { ApiError } from '#core/wire/api.ts';
import { CSRF_NOTE, ERROR_RESPONSES, actionsDenied, refusalFor, requesterOf, unreachable } from './access.ts';
import { actAs } from './acting.ts';
import type { Actions } from './actions.ts';
import { assessAction, refusedPreview } from './preview/preview.ts';

export type ActionRoutesDeps = { actions: Actions; clusters: Clusters; access: Authenticator; now(): number };

/** Large enough for 100 instance names or a member's configuration. */
const BODY_LIMIT = 128 * 1024;
/** A start request needs a higher limit, because its `acceptedRisks` field has a few entries per instance. */
const START_BODY_LIMIT = 2 * 1024 * 1024;

export function registerActions(app: FastifyInstance, deps: ActionRoutesDeps): void {
  const { actions, clusters, access, now } = deps;
  const base = '/api/clusters/:cluster/actions';
  const writing = { bodyLimit: BODY_LIMIT, onRequest: [requireSameOrigin, requireJson] };

  app.get(
    base,
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['actions'],
        summary: 'List the actions of the last 24 hours',
        description:
          'Newest first. The `refusal` field is the reason why the caller cannot start actions, or null. After an evacuation, restore or ' +
          'move-back that did not succeed, the `placements` field lists where each affected instance was when the action ended.',
        params: ClusterParams,
        response: { 200: ActionsResponse, 404: ApiError },
      },
    },
    (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const refusal = refusalFor(viewerOf(request), cluster.value);
      return reply
        .header('cache-control', 'no-store')
        .send({ refusal, runs: actions.runs(cluster.value.key) } satisfies ActionsResponse);
    },
  );

  app.get(
    `${base}/join-tokens`,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['actions'],
        summary: 'List the valid join tokens',
        description: 'For operators. Secrets are not included. To revoke a token, cancel its operation.',
        params: ClusterParams,
        response: { 200: JoinTokens, 403: ApiError, 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const refusal = refusalFor(viewerOf(request), cluster.value);
      const calls = cluster.value.actor();
      if (refusal !== null || calls === null) return reply.code(403).send(actionsDenied(refusal ?? ''));
      const tokens = await actAs(calls).joinTokens();
      if (!tokens.ok) return reply.code(503).send(unreachable(tokens.error));
      return reply.header('cache-control', 'no-store').send({ tokens: tokens.value } satisfies JoinTokens);
    },
  );

  app.post(
    `${base}/preview`,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['actions'],
        summary: 'Preview an action',
        description:
          'For operators. Reads the current state of the cluster and changes nothing. The `instances` field has the predicted outcome for each ' +
          'affected instance. To reject the action if the preview changes, start it with `acceptedRisks` set to `risks`. For edits, also send `current.etag` as ' +
          `the \`etag\` field.${CSRF_NOTE}`,
        params: ClusterParams,
        body: PreviewRequest,
        response: { 200: ActionPreview, ...ERROR_RESPONSES },
      },
      ...writing,
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const refusal = refusalFor(viewerOf(request), cluster.value);
      if (refusal !== null) return reply.code(403).send(actionsDenied(refusal));
      const { action } = PreviewRequest.parse(request.body);
      const conflict = actions.conflictWith(cluster.value.key, action);
      if (conflict !== null) {
        const reason = [conflict.message, conflict.remedy].filter((text) => text !== null).join(' ');
        return reply.header('cache-control', 'no-store').send(refusedPreview(reason, now()));
      }
      const assessment = await assessAction(cluster.value, action, now);
      if (!assessment.ok) return reply.code(503).send(unreachable(assessment.error));
      return reply.header('cache-control', 'no-store').send(assessment.value.preview);
    },
  );

  app.post(
    base,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['actions'],
        summary: 'Start an action',
        description:
          'For operators. The `id` field is a UUID that you choose; repeating a request returns the existing run. The run may still be running ' +
          'when it is returned. The `joinToken` field is returned only once. A 409 means that the action was not started. Its error code is `busy` (a ' +
          'conflicting operation is running), `would-crash-daemon`, `preview-changed` (the action is now blocked, or its risks exceed ' +
          `\`acceptedRisks\`), \`edit-conflict\` (the \`etag\` value is out of date) or \`id-taken\`.${CSRF_NOTE}`,
        params: ClusterParams,
        body: ActionRequest,
        response: { 202: ActionStarted, 409: ApiError, ...ERROR_RESPONSES },
      },
      ...writing,
      bodyLimit: START_BODY_LIMIT,
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const refusal = refusalFor(viewerOf(request), cluster.value);
      if (refusal !== null) return reply.code(403).send(actionsDenied(refusal));
      const requester = requesterOf(request, access);
      const started = await actions.start(cluster.value, ActionRequest.parse(request.body), requester);
      return started.ok
        ? reply.code(202).header('cache-control', 'no-store').send(started.value)
        : reply.code(started.error.status).send(started.error.error);
    },
  );
}
