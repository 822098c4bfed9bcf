/** Schemas for `/api/clusters/:cluster/resilience`. Everything in them is a prediction or advice. */

import * as z from 'zod/mini';
import { ProjectCount } from '#core/wire/account.ts';

/** Whether the cluster moves the instances of a failed member automatically (`cluster.healing_threshold`). */
export const Healing = z.object({
  state: z.enum(['on', 'off', 'unknown']),
  /**
   * `version` means that the server does not support healing, and `observed` that the cluster has recently healed a
   * member. Null if the state is unknown.
   */
  source: z.nullable(z.enum(['server', 'configuration', 'version', 'observed'])),
  thresholdMs: z.nullable(z.number()),
});
export type Healing = z.infer<typeof Healing>;

/** Why an instance does not run again after its member fails. */
export const DownCause = z.enum([
  'healing-off',
  'no-quorum',
  'local-storage',
  'local-device',
  'no-target',
  'no-autostart',
  'stop-mode',
  'start-protected',
]);
export type DownCause = z.infer<typeof DownCause>;

/** The predicted outcome for one running instance of a failed member. */
export const InstanceImpact = z.object({
  project: z.string(),
  name: z.string(),
  member: z.string(),
  outcome: z.enum(['restarts', 'stays-down', 'unknown']),
  /** Null unless the outcome is `stays-down`. */
  cause: z.nullable(DownCause),
  reason: z.string(),
  /** The members that the server may choose. Empty if the instance does not move. */
  targets: z.array(z.string()),
});
export type InstanceImpact = z.infer<typeof InstanceImpact>;

/** A member that would need more memory than it has. `share` is above 1. */
export const Overload = z.object({
  member: z.string(),
  share: z.number(),
  /** Set if the member lacks huge pages. `share` is then 1 plus the missing fraction of its total memory. */
  hugePages: z.exactOptional(z.literal(true)),
  /** False if the server's choice of targets is unpredictable, in which case `share` is the worst case. */
  isCertain: z.boolean(),
});
export type Overload = z.infer<typeof Overload>;

const Names = z.array(z.object({ project: z.string(), name: z.string() }));

/** The effect of a failure on running instances, with healing either on or off. */
export const FailureOutcome = z.object({
  healing: z.boolean(),
  restarts: z.number(),
  staysDown: z.array(z.object({ cause: DownCause, count: z.number() })),
  unknown: z.number(),
  /** The first few instances of each outcome. */
  examples: z.object({ restarts: Names, staysDown: Names }),
  /** The instances of each outcome by project, largest first. Omitted if they are few enough to name. */
  byProject: z.exactOptional(z.object({ restarts: z.array(ProjectCount), staysDown: z.array(ProjectCount) })),
  overloads: z.array(Overload),
  /** Set if healing can crash the leader's daemon. */
  leaderCrash: z.exactOptional(z.object({ losesQuorum: z.boolean() })),
  /** For example "9 instances restart elsewhere, 5 stay down (local storage)". */
  summary: z.string(),
});
export type FailureOutcome = z.infer<typeof FailureOutcome>;

export const FailureScenario = z.object({
  kind: z.enum(['member', 'domain', 'selection']),
  /** The member or failure domain. Empty for a selection. */
  name: z.string(),
  members: z.array(z.string()),
  /**
   * Describes the voters immediately after the failure, before any stand-by is promoted. If healing is known to be
   * on and can cost quorum by crashing the leader, it describes the voters after that crash.
   */
  quorum: z.object({
    state: z.enum(['holds', 'lost', 'unknown']),
    voters: z.number(),
    remaining: z.number(),
    needed: z.number(),
    /** Set if the state is `unknown` because it depends on these voters, which may be down. */
    doubtful: z.exactOptional(z.array(z.string())),
  }),
  /** Two outcomes if healing is unknown and makes a difference, and none if instances cannot be read. */
  outcomes: z.array(FailureOutcome),
  /** The whole prediction as one line, starting with "If node-2 fails:". */
  summary: z.string(),
});
export type FailureScenario = z.infer<typeof FailureScenario>;

/** Memory of one member. `committedBytes` is the sum of its running instances. Null values are unknown. */
export const MemberCapacity = z.object({
  member: z.string(),
  totalBytes: z.nullable(z.number()),
  usedBytes: z.nullable(z.number()),
  committedBytes: z.nullable(z.number()),
  /** Largest first. A container without a limit counts with its usage. */
  instances: z.array(
    z.object({
      project: z.string(),
      name: z.string(),
      bytes: z.nullable(z.number()),
      basis: z.enum(['limit', 'default', 'usage', 'unknown']),
    }),
  ),
});
export type MemberCapacity = z.infer<typeof MemberCapacity>;

export const FINDING_CODES = [
  'voters-in-one-domain',
  'no-eligible-member',
  'overload',
  'mixed-kernels',
  'mixed-versions',
  'pool-filling',
  'healing-crash',
  'healing-removed',
] as const;

export const ResilienceFinding = z.object({
  code: z.enum(FINDING_CODES),
  members: z.array(z.string()),
  text: z.string(),
  fix: z.string(),
  /** A shell command that is part of the fix. */
  command: z.nullable(z.string()),
});
export type ResilienceFinding = z.infer<typeof ResilienceFinding>;

/** Response to `GET .../resilience/summary`. */
export const ResilienceSummary = z.object({
  /** When the inputs were observed. Null if the cluster has not been observed. */
  observedAtMs: z.nullable(z.number()),
  /** One short sentence about the worst failure of a single member. */
  summary: z.string(),
  findingCount: z.number(),
});
export type ResilienceSummary = z.infer<typeof ResilienceSummary>;

/** Response to `GET .../resilience`. */
export const Resilience = z.extend(ResilienceSummary, {
  healing: Healing,
  instancesReadable: z.boolean(),
  /** One for each member that is up, then one for each failure domain if there are several. */
  scenarios: z.array(FailureScenario),
  capacity: z.array(MemberCapacity),
  findings: z.array(ResilienceFinding),
  /** Factors that the prediction could not take into account. */
  limits: z.array(z.string()),
});
export type Resilience = z.infer<typeof Resilience>;

/** Response to `GET .../resilience/scenario?member=A&member=B`. */
export const ScenarioDetail = z.extend(FailureScenario, {
  /** Names the instances that stay down, such as "If node-2 fails, db stays down." */
  outlook: z.string(),
  observedAtMs: z.nullable(z.number()),
  outcomes: z.array(z.extend(FailureOutcome, { instances: z.array(InstanceImpact) })),
});
export type ScenarioDetail = z.infer<typeof ScenarioDetail>;
