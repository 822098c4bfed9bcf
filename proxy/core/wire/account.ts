/** The account of an incident. Notifications, reports and pages all render it. */

import * as z from 'zod/mini';
import { IncidentResponse, ProblemSubject, Severity } from './incident.ts';
import { InstanceRef } from './instance-problem.ts';
import { ProblemEnd, ProblemRecord } from './problem.ts';
import { Span } from './span.ts';

export const AccountProblem = z.extend(Span, {
  key: z.string(),
  code: ProblemRecord.shape.code,
  subject: ProblemSubject,
  params: ProblemRecord.shape.params,
  severity: Severity,
  state: z.enum([...ProblemRecord.shape.state.options, ...ProblemEnd.shape.outcome.options]),
  causedBy: z.exactOptional(z.string()),
  recurred: z.exactOptional(z.literal(true)),
  flapping: z.exactOptional(z.literal(true)),
  starting: z.exactOptional(z.literal(true)),
  startedEarlier: z.exactOptional(z.literal(true)),
  host: z.exactOptional(
    z.enum([
      'daemon-down',
      'daemon-down-idle',
      'daemon-down-unseen',
      'daemon-starting',
      'booting',
      'no-response',
      'undetermined',
    ]),
  ),
});
export type AccountProblem = z.infer<typeof AccountProblem>;

export const ProjectCount = z.object({ project: z.string(), count: z.number() });
export type ProjectCount = z.infer<typeof ProjectCount>;

/** Instances of one member that fared alike. */
export const InstanceGroup = z.extend(Span, {
  state: z.enum([
    'unknown',
    'probably-running',
    'stopping',
    'down',
    'kept-running',
    'restarted',
    'moved',
    'stopped',
    'removed',
    'dependent',
  ]),
  member: z.nullable(z.string()),
  instances: z.array(z.extend(InstanceRef, { watched: z.exactOptional(z.literal(true)) })),
  count: z.number(),
  /** The projects of those that `count` includes and `instances` omits, as far as they are recorded. */
  omitted: z.exactOptional(z.array(ProjectCount)),
  problem: z.exactOptional(z.string()),
  firstEndedAtMs: z.exactOptional(z.number()),
  shortestMs: z.exactOptional(z.number()),
  to: z.exactOptional(z.string()),
  local: z.exactOptional(z.literal(true)),
  queuedBehind: z.exactOptional(z.string()),
});
export type InstanceGroup = z.infer<typeof InstanceGroup>;

export const NextStep = z.object({
  text: z.string(),
  action: z.nullable(
    z.discriminatedUnion('kind', [
      z.object({ kind: z.literal('start'), instances: z.array(InstanceRef) }),
      z.object({ kind: z.enum(['restore', 'resume', 'dismiss']), member: z.string() }),
    ]),
  ),
});
export type NextStep = z.infer<typeof NextStep>;

export const Account = z.object({
  open: z.array(AccountProblem),
  ended: z.array(AccountProblem),
  instances: z.array(InstanceGroup),
  unawaited: z.exactOptional(z.number()),
  rebooted: z.array(z.string()),
  shutDown: z.exactOptional(z.array(z.string())),
  trigger: z.nullable(z.string()),
  spareVoters: z.exactOptional(z.number()),
  nextStep: z.nullable(NextStep),
});
export type Account = z.infer<typeof Account>;

/** Response to `GET /api/incidents/:id`. `account` is omitted if the history cannot be read. */
export const IncidentWithAccount = z.extend(IncidentResponse, { account: z.exactOptional(Account) });
export type IncidentWithAccount = z.infer<typeof IncidentWithAccount>;
