/** `/api/enrolment`: has a cluster trust Rollcall and writes it into the settings, from the page. */
import { finished } from 'node:stream';
import type { FastifyInstance } from 'fastify';
import { apiError } from '../../http/plugins/errors.ts';
import type { Result } from '../../result.ts';
import { ApiError } from '../../wire/api.ts';
import { Enrolment, EnrolmentDraft, EnrolmentOffer } from '../../wire/enrolment.ts';
import { sentence } from './response.ts';

export type Enrolling = {
  /** Absolute. */
  configFile: string;
  /** Whether the simulated cluster is shown, and ends for the first real one. */
  endsDemo: boolean;
  /** `kind`: whether what was given is at fault, or what the cluster said of it. Words never repeat the token. */
  enrol(
    draft: EnrolmentDraft,
  ): Promise<Result<Enrolment, { kind: 'settings' | 'server'; what: string; remedy: string }>>;
  /** Ends the demo and serves what was enrolled, unless it takes a restart; called when the answer has gone out. */
  takeUp(): void;
};

/** A token, its name, and what JSON makes of them. */
const BODY_LIMIT = 16 * 1024;

/** `enrolling` null: not offered here. */
export function registerEnrolment(app: FastifyInstance, enrolling: Enrolling | null): void {
  let busy = false;
  let takenUp = false;

  app.get(
    '/api/enrolment',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['enrolment'],
        summary: 'Whether a cluster can be added from the page',
        description:
          '404 where other machines can reach this one, where it takes a login, and where the clusters are not named in a file.',
        response: { 200: EnrolmentOffer, 404: ApiError },
      },
    },
    async (_request, reply) => {
      void reply.header('cache-control', 'no-store');
      return enrolling === null
        ? reply.code(404).send(NOT_OFFERED)
        : reply.send({
            configFile: enrolling.configFile,
            endsDemo: enrolling.endsDemo,
          } satisfies EnrolmentOffer);
    },
  );

  app.post(
    '/api/enrolment',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['enrolment'],
        summary: 'Adds a cluster by the token that it printed',
        description:
          'Makes a key and a certificate, has the cluster trust it, and writes settings and files. Takes effect within seconds: ' +
          'the simulated cluster ends, and real ones that are shown already stay. Where restart is not null it takes a restart. ' +
          'Body: JSON. Pages of Rollcall prove themselves by their Origin; a program sends the header X-Rollcall: 1.',
        body: EnrolmentDraft,
        response: { 201: Enrolment, 400: ApiError, 404: ApiError, 409: ApiError, 502: ApiError },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      void reply.header('cache-control', 'no-store');
      if (enrolling === null) return reply.code(404).send(NOT_OFFERED);
      if (busy) return reply.code(409).send(BUSY);
      busy = true;
      try {
        const outcome = await enrolling.enrol(EnrolmentDraft.parse(request.body));
        if (outcome.ok) {
          takenUp = enrolling.endsDemo && outcome.value.restart === null;
          // Also if whoever asked has gone: the cluster trusts us by now.
          finished(reply.raw, () => enrolling.takeUp());
          return await reply.code(201).send(outcome.value);
        }
        const { kind, what, remedy } = outcome.error;
        return await reply
          .code(kind === 'settings' ? 400 : 502)
          .send(apiError('not-enrolled', sentence(what), sentence(remedy)));
      } finally {
        // Another token would be spent on a process that is about to close its doors.
        busy = takenUp;
      }
    },
  );
}

const NOT_OFFERED = apiError(
  'not-offered',
  'This page adds clusters only if no other machine can reach this address, there is no log-in, and the clusters are named in a file.',
  "Run this on Rollcall's machine: rollcall enroll TOKEN. The new cluster then appears by itself.",
);
const BUSY = apiError('busy', 'Another cluster is being added.', 'Wait until that is done.');
