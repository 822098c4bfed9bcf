/** The `/api/enrolment` routes, which add a cluster from the browser. */
import { finished } from 'node:stream';
import type { FastifyInstance } from 'fastify';
import type { Enroller } from '../../http/enroller.ts';
import { apiError } from '../../http/plugins/errors.ts';
import { ApiError } from '../../wire/api.ts';
import { Enrollment, EnrollmentDraft, EnrollmentOffer } from '../../wire/enrollment.ts';
import { sentence } from './response.ts';

/** Enough for a trust token and a cluster name. */
const BODY_LIMIT = 16 * 1024;

/** If `enrolling` is null, both routes return 404. */
export function registerEnrollment(app: FastifyInstance, enrolling: Enroller | null): void {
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
          'Returns 404 if Rollcall is reachable from other machines, requires login, or gets its clusters from environment variables.',
        response: { 200: EnrollmentOffer, 404: ApiError },
      },
    },
    async (_request, reply) => {
      void reply.header('cache-control', 'no-store');
      return enrolling === null
        ? reply.code(404).send(NOT_OFFERED)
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
        response: { 201: Enrollment, 400: ApiError, 404: ApiError, 409: ApiError, 502: ApiError },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      void reply.header('cache-control', 'no-store');
      if (enrolling === null) return reply.code(404).send(NOT_OFFERED);
      if (busy) return reply.code(409).send(BUSY);
      busy = true;
      try {
        const outcome = await enrolling.enroll(EnrollmentDraft.parse(request.body));
        if (outcome.ok) {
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

const NOT_OFFERED = apiError(
  'not-offered',
  'Clusters can be added here only if Rollcall is unreachable from other machines, has no login, and reads its clusters from a file.',
  'Run this on the Rollcall host: rollcall enroll TOKEN. The new cluster then appears automatically.',
);
const BUSY = apiError('busy', 'Another cluster is being added.', 'Try again when it has been added.');
