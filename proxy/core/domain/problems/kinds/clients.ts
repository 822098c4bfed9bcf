import { capitalize } from '#core/domain/text/clause.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { Described } from '../finding.ts';
import { fromSensor } from '../from-sensor.ts';
import { type ProblemKind, is, textParam, was } from '../kind.ts';

/** Several clients can have one name. */
const describeCertificate = (problem: Described): string =>
  `the certificate of client ${[textParam(problem, 'description'), `(${textParam(problem, 'id')})`].join(' ').trim()}`;

export const clientExpiring: ProblemKind = {
  ...fromSensor('client-expiring'),
  notifies: 'none',
  label: 'client expiring',
  name: describeCertificate,
  wording: { present: is('due for renewal'), past: was('due for renewal'), resolved: is('renewed') },
  groupBy: ({ key }) => key,
  sentence({ first }, { nowMs }) {
    const leftMs = Number(first.params.notAfterMs) - nowMs;
    const when =
      leftMs > 0 ? `expires in ${formatDuration(leftMs)}` : `expired ${formatDuration(-leftMs)} ago`;
    return `${capitalize(describeCertificate(first))} ${when}.`;
  },
  nextStep: () =>
    "Give the client a new certificate, and remove the old one from the server's trusted clients.",
};
