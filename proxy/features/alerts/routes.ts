/** `/api/alerts`: alerts, channels and silences. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { visibleChannels } from '#core/auth/channel-access.ts';
import { type VisibleClusters, canSeeCluster, listVisibleClusters } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import type { AlertChannel } from '#core/config/config.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import { describeRecurrence } from '#core/domain/text/recurrence.ts';
import type { Audit } from '#core/http/audit.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError, unknownCluster } from '#core/http/plugins/errors.ts';
import { jsonBody, sendWithEtag } from '#core/http/request/conditional.ts';
import { SingleParam, quoted } from '#core/http/request/query.ts';
import { AlertsResponse, AlertTestResponse, Silence, SilenceDraft } from '#core/wire/alerts.ts';
import { ApiError } from '#core/wire/api.ts';
import type { Alerting } from './alerting.ts';
import { isReadByPeople } from './formats/delivery-note.ts';
import { validateSilence } from './silence-draft.ts';
import { CSRF_NOTE, saveFailed } from './write-errors.ts';

export type AlertRoutesDeps = {
  alerting: Alerting;
  channels: readonly AlertChannel[];
  clusters: Clusters;
  audit: Audit;
  now(): number;
};

type SendDigests = (channels: readonly AlertChannel[]) => Promise<AlertTestResponse>;

const Params = z.object({ id: z.string() });
const TestQuery = z.object({ channel: SingleParam, digest: z.optional(z.enum(['true', 'false'])) });
/** Large enough for the longest reason and names in multibyte characters. */
const BODY_LIMIT = 4096;

export function registerAlerts(
  app: FastifyInstance,
  deps: AlertRoutesDeps & { sendDigests: SendDigests },
): void {
  const { alerting, channels, clusters, audit, sendDigests, now } = deps;
  app.get(
    '/api/alerts',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['alerts'],
        summary: 'List alerts, channels and silences',
        description:
          'Returns the alerts of the last 30 days, newest first. The `channels` and `silences` fields are empty for viewers. An operator who is limited to some clusters sees only the channels that serve no other cluster.',
        response: { 200: AlertsResponse },
      },
    },
    (request, reply) => {
      const viewer = viewerOf(request);
      const state = alerting.state();
      const names = visibleChannels(channels, viewer).map(({ name }) => name);
      const response: AlertsResponse = {
        channels: state.channels.filter(({ name }) => names.includes(name)),
        alerts: state.alerts.filter(({ cluster }) => canSeeCluster(viewer.clusters, cluster)),
        silences:
          viewer.role === 'operator' ? state.silences.filter((each) => canManage(viewer.clusters, each)) : [],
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
        summary: 'Silence alerts for a cluster, member or instance',
        description: `For operators. Set \`cluster\` to null to silence all clusters, or \`member\` to null to silence the whole cluster or the \`instance\`. Set either \`fromMs\` and \`toMs\`, or \`repeat\` for a recurring silence. Unknown names are rejected. A repeated request returns the same silence. When the silence expires, any remaining problem raises an alert.${CSRF_NOTE}`,
        body: SilenceDraft,
        response: { 201: Silence, 400: ApiError, 503: ApiError },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      const viewer = viewerOf(request);
      const body = SilenceDraft.parse(request.body);
      const visible = listVisibleClusters(clusters, viewer.clusters);
      const keys = visible.map(({ key }) => key);
      if (body.cluster === null ? viewer.clusters !== 'all' : !keys.includes(body.cluster))
        return reply.code(400).send(unknownCluster(body.cluster ?? 'all', keys));
      const affected = visible.filter(({ key }) => body.cluster === null || key === body.cluster);
      const draft = validateSilence(body, affected, now());
      if (!draft.ok) return reply.code(400).send(draft.error);
      const silence = await alerting.silence(draft.value, viewer.name);
      if (!silence.ok) return reply.code(503).send(saveFailed('The silence', silence.error));
      audit.add('silence-created', viewer, request.raw, describeSilence(silence.value));
      return reply.code(201).send(silence.value);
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
        response: { 200: Silence, 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const { id } = Params.parse(request.params);
      const viewer = viewerOf(request);
      // Another proxy may have just created the silence.
      const loaded = await alerting.refresh();
      if (!loaded.ok) return reply.code(503).send(saveFailed('The end of the silence', loaded.error));
      const silence = alerting
        .state()
        .silences.find((each) => each.id === id && canManage(viewer.clusters, each));
      if (silence === undefined)
        return reply.code(404).send(apiError('unknown-silence', 'There is no such silence.'));
      const ended = await alerting.unsilence(silence);
      if (!ended.ok) return reply.code(503).send(saveFailed('The end of the silence', ended.error));
      audit.add('silence-ended', viewer, request.raw, describeSilence(silence));
      return reply.send(silence);
    },
  );

  app.post(
    '/api/alerts/test',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['alerts'],
        summary: 'Send a test alert and return the result for each channel',
        description: `For operators. Tests every channel that \`GET /api/alerts\` lists for the caller, or only the one named by \`channel\`. With \`digest=true\`, it sends the digest instead, to that channel or to those with the \`digest\` option.${CSRF_NOTE}`,
        querystring: TestQuery,
        response: { 200: AlertTestResponse, 400: ApiError },
      },
    },
    async (request, reply) => {
      const { channel, digest } = TestQuery.parse(request.query);
      const visible = visibleChannels(channels, viewerOf(request));
      const selected = visible.filter(({ name }) => channel === undefined || name === channel);
      if (channel !== undefined && selected.length === 0) {
        const remedy = visible.length === 0 ? null : `Use ${visible.map(({ name }) => name).join(', ')}.`;
        return reply
          .code(400)
          .send(apiError('unknown-channel', `There is no channel ${quoted(channel)}.`, remedy));
      }
      if (digest !== 'true') return reply.send(await alerting.test(selected));
      const readers = selected.filter((each) =>
        channel === undefined ? each.digest !== null : isReadByPeople(each),
      );
      if (readers.length > 0) return reply.send(await sendDigests(readers));
      const problem =
        channel === undefined
          ? 'No channel has the digest option.'
          : `The channel ${quoted(channel)} cannot receive a digest.`;
      return reply.code(400).send(apiError('no-digest-channel', problem, 'Name a chat or email channel.'));
    },
  );
}

/** Whether a user with access to these clusters may manage the silence. */
const canManage = (visible: VisibleClusters, { cluster }: Silence): boolean =>
  visible === 'all' || (cluster !== null && canSeeCluster(visible, cluster));

function describeSilence({ cluster, member, instance, repeat, why }: Silence): string {
  const subject = instance === undefined ? member : instanceLabel(instance);
  const scope = `${subject === null ? '' : `${subject} of `}${cluster ?? 'all clusters'}`;
  const text = repeat === undefined ? scope : `${scope}, ${describeRecurrence(repeat)}`;
  return why === '' ? text : `${text}: ${why}`;
}
