/** The `/api/enrolment` routes, which add a cluster from the browser. */

import { finished } from 'node:stream';
import type { FastifyInstance } from 'fastify';
import type { Audit } from '#core/http/audit.ts';
import type { Enroller } from '#core/http/enroller.ts';
import { mayAddCluster } from '#core/http/installation.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { ApiError } from '#core/wire/api.ts';
import { Enrollment, EnrollmentDraft, EnrollmentOffer } from '#core/wire/enrollment.ts';
import { sentence } from './response.ts';

/** Enough for a trust token and a cluster name. */
const BODY_LIMIT = 16 * 1024;

/** If `enroller` is null, both routes return 404 with `obstacle` as the reason. */
type EnrollmentDeps = { enroller: Enroller | null; obstacle: string | null; audit: Audit };

export function registerEnrollment(
  app: FastifyInstance,
  { enroller: enrolling, obstacle, audit }: EnrollmentDeps,
): void {
  const notOffered = apiError(
    'not-offered',
    `Clusters cannot be added here. ${obstacle ?? ''}`.trim(),
    USE_COMMAND,
  );
  let busy = false;
  let restarting = false;

  app.get(
    '/api/enrolment',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['enrolment'],
        summary: 'Check whether clusters can be added from the browser',
        description:
          'Requires an operator with access to all clusters. Returns 404 if Rollcall is reachable from other machines without login, ' +
          'gets its clusters from environment variables, or combines login with PostgreSQL.',
        response: { 200: EnrollmentOffer, 403: ApiError, 404: ApiError },
      },
    },
    async (request, reply) => {
      void reply.header('cache-control', 'no-store');
      if (!mayAddCluster(viewerOf(request))) return reply.code(403).send(LIMITED_OPERATOR);
      return enrolling === null
        ? reply.code(404).send(notOffered)
        : reply.send({
            configFile: enrolling.configFile,
            endsDemo: enrolling.endsDemo,
          } satisfies EnrollmentOffer);
    },
  );

  app.post(
    '/api/enrolment',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['enrolment'],
        summary: 'Add a cluster with a trust token',
        description:
          'Creates a key and a certificate, adds the certificate to the cluster, and updates the configuration. Takes effect within seconds: ' +
          'the demo ends, and existing clusters remain. If the `restart` field is not null, Rollcall must be restarted. ' +
          'The body is JSON. Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.',
        body: EnrollmentDraft,
        response: {
          201: Enrollment,
          400: ApiError,
          403: ApiError,
          404: ApiError,
          409: ApiError,
          502: ApiError,
        },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      void reply.header('cache-control', 'no-store');
      const viewer = viewerOf(request);
      if (!mayAddCluster(viewer)) return reply.code(403).send(LIMITED_OPERATOR);
      if (enrolling === null) return reply.code(404).send(notOffered);
      if (busy) return reply.code(409).send(BUSY);
      busy = true;
      try {
        const outcome = await enrolling.enroll(EnrollmentDraft.parse(request.body));
        if (outcome.ok) {
          audit.add('cluster-added', viewer, request.raw, outcome.value.name);
          restarting = enrolling.endsDemo && outcome.value.restart === null;
          // Apply the result even if the client has disconnected, because the cluster already trusts the new
          // certificate.
          finished(reply.raw, () => enrolling.apply());
          return await reply.code(201).send(outcome.value);
        }
        const { kind, what, remedy } = outcome.error;
        return await reply
          .code(kind === 'settings' ? 400 : 502)
          .send(apiError('not-enrolled', sentence(what), sentence(remedy)));
      } finally {
        // Keep rejecting requests if the service is about to restart, so that a second single-use token is
        // not wasted.
        busy = restarting;
      }
    },
  );
}

const USE_COMMAND = `Run this on the Rollcall host: ${INVOCATION.command} enroll TOKEN. The new cluster then appears automatically.`;
const LIMITED_OPERATOR = apiError(
  'not-allowed',
  'Only an operator with access to all clusters can add a cluster.',
  USE_COMMAND,
);
const BUSY = apiError('busy', 'Another cluster is being added.', 'Try again when it has been added.');
