/** `/api/alerts`: alerts, channels and silences. */
import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { viewerOf } from '../../http/plugins/authorize.ts';
import { apiError, unknownCluster } from '../../http/plugins/errors.ts';
import { jsonBody, sendWithEtag } from '../../http/request/conditional.ts';
import { type VisibleClusters, canSeeCluster } from '../../auth/viewer.ts';
import { ApiError } from '../../wire/api.ts';
import { AlertsResponse, AlertTestResponse, Silence, SilenceDraft } from '../../wire/alerts.ts';
import type { Alerts } from './alerts.ts';

export type AlertRoutesDeps = { alerts: Alerts; clusters(): readonly string[]; now(): number };

const Params = z.object({ id: z.string() });
const CSRF_NOTE = ' Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.';

export function registerAlerts(
  app: FastifyInstance,
  { alerts, clusters: allKeys, now }: AlertRoutesDeps,
): void {
  app.get(
    '/api/alerts',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['alerts'],
        summary: 'List alerts, channels and silences',
        description:
          'Returns the alerts of the last 30 days, newest first. The `channels` and `silences` fields are empty for viewers.',
        response: { 200: AlertsResponse },
      },
    },
    (request, reply) => {
      const { clusters, role } = viewerOf(request);
      const state = alerts.state();
      const isOperator = role === 'operator';
      const response: AlertsResponse = {
        channels: isOperator ? state.channels : [],
        alerts: state.alerts.filter(({ cluster }) => canSeeCluster(clusters, cluster)),
        silences: isOperator ? state.silences.filter((silence) => canManage(clusters, silence)) : [],
      };
      // Browsers with notifications enabled poll this route, so support conditional requests.
      return sendWithEtag(request, reply, jsonBody(response));
    },
  );

  app.post(
    '/api/alerts/silences',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['alerts'],
        summary: 'Silence alerts for a cluster or member',
        description: `For operators. Set \`cluster\` to null to silence all clusters, or \`member\` to null to silence the whole cluster. When the silence expires, any remaining problem raises an alert.${CSRF_NOTE}`,
        body: SilenceDraft,
        response: { 201: Silence, 400: ApiError },
      },
    },
    (request, reply) => {
      const { clusters, name } = viewerOf(request);
      const draft = SilenceDraft.parse(request.body);
      const visibleKeys = allKeys().filter((key) => canSeeCluster(clusters, key));
      if (draft.cluster === null ? clusters !== 'all' : !visibleKeys.includes(draft.cluster))
        return reply.code(400).send(unknownCluster(draft.cluster ?? 'all', visibleKeys));
      if (!(draft.fromMs < draft.toMs && draft.toMs > now())) return reply.code(400).send(BAD_TIME);
      return reply.code(201).send(alerts.silence(draft, name));
    },
  );

  app.delete(
    '/api/alerts/silences/:id',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['alerts'],
        summary: 'End a silence',
        description: `For operators.${CSRF_NOTE}`,
        response: { 200: Silence, 404: ApiError },
      },
    },
    (request, reply) => {
      const { id } = Params.parse(request.params);
      const { clusters } = viewerOf(request);
      const silence = alerts.state().silences.find((each) => each.id === id && canManage(clusters, each));
      if (silence === undefined)
        return reply.code(404).send(apiError('unknown-silence', 'There is no such silence.'));
      alerts.unsilence(silence);
      return reply.send(silence);
    },
  );

  app.post(
    '/api/alerts/test',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['alerts'],
        summary: 'Send a test alert to every channel and return the results',
        description: `For operators.${CSRF_NOTE}`,
        response: { 200: AlertTestResponse },
      },
    },
    async (_request, reply) => reply.send(await alerts.test(null)),
  );
}

/** Whether a user with access to these clusters may manage the silence. */
const canManage = (visible: VisibleClusters, { cluster }: Silence): boolean =>
  visible === 'all' || (cluster !== null && canSeeCluster(visible, cluster));

const BAD_TIME = apiError('bad-time', 'The end of a silence must be after its start and in the future.');
