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
  /** The state of an open problem, or how the problem ended. */
  state: z.enum([...ProblemRecord.shape.state.options, ...ProblemEnd.shape.outcome.options]),
  causedBy: z.exactOptional(z.string()),
  /** Set if the subject was healthy for parts of the time. */
  recurred: z.exactOptional(z.literal(true)),
  /** Set from the third occurrence. */
  flapping: z.exactOptional(z.literal(true)),
  /** Set while a member's host or daemon starts, as opposed to a member that was only out of reach. */
  starting: z.exactOptional(z.literal(true)),
  /** What the probe shows about the host of a member that is unreachable now. */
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

/** Instances of one member that fared alike. The span is that of the one which was away longest. */
export const InstanceGroup = z.extend(Span, {
  /**
   * - `unknown`: it was running when its member went down.
   * - `probably-running`: the same, but only the daemon is down.
   * - `stopping`: its member is shutting down, and has not stopped it yet.
   * - `down`: it is not running.
   * - `restarted`: it runs again after it was down.
   * - `moved`: healing restarted it on another member.
   * - `stopped`: it is no longer expected to run.
   * - `dependent`: it uses a pool or network that was unavailable.
   */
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
  /** Can be shorter than `count`. */
  instances: z.array(InstanceRef),
  count: z.number(),
  /** The key of the instance's own problem, if it has one. */
  problem: z.exactOptional(z.string()),
  /** When the first of the instances was back, if that was earlier than the last. */
  firstEndedAtMs: z.exactOptional(z.number()),
  /** The least time for which each of the instances was down. */
  shortestMs: z.exactOptional(z.number()),
  /** The member that runs a moved instance. */
  to: z.exactOptional(z.string()),
  /** Set if the instances are on local storage, so that no other member can start them. */
  local: z.exactOptional(z.literal(true)),
});
export type InstanceGroup = z.infer<typeof InstanceGroup>;

export const NextStep = z.object({
  text: z.string(),
  /** Null if the step is outside Rollcall. */
  action: z.nullable(
    z.discriminatedUnion('kind', [
      z.object({ kind: z.literal('start'), instances: z.array(InstanceRef) }),
      z.object({ kind: z.enum(['restore', 'resume', 'dismiss']), member: z.string() }),
    ]),
  ),
});
export type NextStep = z.infer<typeof NextStep>;

export const Account = z.object({
  /** Worst first. Elections and other side effects of a failure are omitted. */
  open: z.array(AccountProblem),
  ended: z.array(AccountProblem),
  /** Those that are down first, then the longest outages. */
  instances: z.array(InstanceGroup),
  /** The members whose hosts are known to have rebooted. */
  rebooted: z.array(z.string()),
  /** The members that lost instances only by shutting down in order. */
  shutDown: z.exactOptional(z.array(z.string())),
  /** The key of the problem with which the incident began. */
  trigger: z.nullable(z.string()),
  /** Set while members are down: how many more voters may fail. It is negative if that many must return. */
  spareVoters: z.exactOptional(z.number()),
  nextStep: z.nullable(NextStep),
});
export type Account = z.infer<typeof Account>;

/** Response to `GET /api/incidents/:id`. `account` is omitted if the history cannot be read. */
export const IncidentWithAccount = z.extend(IncidentResponse, { account: z.exactOptional(Account) });
export type IncidentWithAccount = z.infer<typeof IncidentWithAccount>;
