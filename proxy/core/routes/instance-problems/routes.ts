import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Clusters } from '#core/cluster/clusters.ts';
import { problemId } from '#core/domain/instances/instance-problems.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { disruptionId } from '#core/domain/maintenance/maintenance.ts';
import { isOpenProblem } from '#core/domain/problems/record.ts';
import { remedyFor } from '#core/history/remedy.ts';
import type { StoreFailure } from '#core/history/store.ts';
import type { Audit } from '#core/http/audit.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { resolveCluster } from '#core/http/request/cluster.ts';
import { quoted } from '#core/http/request/query.ts';
import { ApiError } from '#core/wire/api.ts';
import { Disruption } from '#core/wire/disruption.ts';
import { InstanceProblem } from '#core/wire/instance-problem.ts';
import { ProblemRecord } from '#core/wire/problem.ts';
import type { Dismissals } from './dismissals.ts';

const Params = z.object({ project: z.string(), instance: z.string() });

const MemberParams = z.object({ member: z.string() });

const notSaved = (failure: StoreFailure): ApiError =>
  apiError('history-unavailable', `The dismissal could not be saved: ${failure.message}`, remedyFor(failure));

export type DismissRouteDeps = { clusters: Clusters; dismissals: Dismissals; audit: Audit };

export function registerDismissRoutes(
  app: FastifyInstance,
  { clusters, dismissals, audit }: DismissRouteDeps,
): void {
  app.delete(
    '/api/clusters/:cluster/projects/:project/instances/:instance/problem',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['clusters'],
        summary: 'Dismiss the problem of an instance',
        description:
          'Returns the dismissed problem. The instance is not changed, and a later problem is reported again. Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.',
        querystring: z.object({}),
        response: { 200: InstanceProblem, 404: ApiError, 413: ApiError, 415: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { project, instance: name } = Params.parse(request.params);
      const id = instanceId({ project, name });
      const { instanceProblems } = cluster.value.view().snapshot;
      const problem = instanceProblems?.find((each) => each.project === project && each.name === name);
      if (problem === undefined) {
        const message = `The instance ${quoted(id)} has no open problem.`;
        return reply
          .code(404)
          .send(apiError('not-found', message, 'It may have ended or been dismissed already.'));
      }
      const written = await dismissals.add(cluster.value, problemId(problem), viewerOf(request).name);
      if (!written.ok) return reply.code(503).send(notSaved(written.error));
      audit.add(
        'problem-dismissed',
        viewerOf(request),
        request.raw,
        `${id} of ${cluster.value.key}: ${problem.kind}`,
      );
      return reply.header('cache-control', 'no-store').send(problem);
    },
  );

  app.delete(
    '/api/clusters/:cluster/projects/:project/instances/:instance/backup-failure',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['clusters'],
        summary: "Dismiss the notice of an instance's failed backup",
        description: 'Returns the dismissed notice. A later failure is reported again.',
        querystring: z.object({}),
        response: { 200: ProblemRecord, 404: ApiError, 413: ApiError, 415: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { project, instance: name } = Params.parse(request.params);
      const id = instanceId({ project, name });
      const notice = cluster.value
        .view()
        .snapshot.problems?.filter(isOpenProblem)
        .find(
          ({ code, subject }) =>
            code === 'backup-failed' && subject.project === project && subject.name === name,
        );
      if (!notice?.params.operation) {
        const message = `The instance ${quoted(id)} has no notice of a failed backup.`;
        return reply
          .code(404)
          .send(apiError('not-found', message, 'It may have ended or been dismissed already.'));
      }
      const written = await dismissals.add(cluster.value, notice.params.operation, viewerOf(request).name);
      if (!written.ok) return reply.code(503).send(notSaved(written.error));
      audit.add(
        'problem-dismissed',
        viewerOf(request),
        request.raw,
        `${id} of ${cluster.value.key}: ${notice.code}`,
      );
      return reply.header('cache-control', 'no-store').send(notice);
    },
  );

  app.delete(
    '/api/clusters/:cluster/members/:member/problem',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['clusters'],
        summary: 'Declare an unexplained evacuation to be maintenance',
        description:
          'Applies to a member whose `disruption.cause` is `unknown`, and returns that disruption. The member is not changed.',
        querystring: z.object({}),
        response: { 200: Disruption, 404: ApiError, 413: ApiError, 415: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { member } = MemberParams.parse(request.params);
      const { members } = cluster.value.view().snapshot;
      const disruption = members.find(({ server_name }) => server_name === member)?.disruption;
      if (disruption?.cause !== 'unknown') {
        const message = `The member ${quoted(member)} has no unexplained evacuation.`;
        return reply
          .code(404)
          .send(apiError('not-found', message, 'To mute any other problem, add a silence.'));
      }
      const written = await dismissals.add(
        cluster.value,
        disruptionId(member, disruption),
        viewerOf(request).name,
      );
      if (!written.ok) return reply.code(503).send(notSaved(written.error));
      audit.add(
        'problem-dismissed',
        viewerOf(request),
        request.raw,
        `${member} of ${cluster.value.key}: unexplained evacuation`,
      );
      return reply.header('cache-control', 'no-store').send(disruption);
    },
  );
}
