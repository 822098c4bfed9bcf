/** Schemas for `/api/clusters/:cluster/actions`. */

import * as z from 'zod/mini';
import { InstancePlan } from './instance-plan.ts';
import type { InstanceRef } from './instance-problem.ts';
import { InstanceOutcomeCounts } from './occurrence.ts';

type ActionFields = {
  name: z.ZodMiniType<string, string>;
  text: z.ZodMiniType<string, string>;
  uuid: z.ZodMiniType<string, string>;
  names: z.ZodMiniType<string[], string[]>;
  instances: z.ZodMiniType<InstanceRef[], InstanceRef[]>;
};

/** Takes the schemas of the fields, because the limits of a request do not apply to a stored action. */
export function actionSchema({ name, text, uuid, names, instances }: ActionFields) {
  /** A rename does not update the origin of evacuated instances. Those from these names also move back. */
  const formerNames = z.exactOptional(names);
  return z.discriminatedUnion('kind', [
    /** Mode `auto` follows each instance's `cluster.evacuate` setting. */
    z.object({
      kind: z.literal('evacuate'),
      member: name,
      mode: z.enum(['auto', 'stop', 'migrate', 'live-migrate', 'refresh-migrate']),
      /**
       * Set to retry a failed evacuation. If the member is still Evacuated, it is first restored without moving
       * its instances back.
       */
      retry: z.exactOptional(z.boolean()),
    }),
    /**
     * Moves instances back after a failed evacuation. The server cannot restore the member in this case,
     * because it is already Online.
     */
    z.object({ kind: z.literal('move-back'), member: name, formerNames }),
    /** If `moveBack` is false, evacuated instances stay on their current members. */
    z.object({ kind: z.literal('restore'), member: name, moveBack: z.boolean(), formerNames }),
    /** Omitted fields are unchanged. A null value in `config` removes the key. */
    z.object({
      kind: z.literal('edit-member'),
      member: name,
      description: z.exactOptional(text),
      failure_domain: z.exactOptional(name),
      groups: z.exactOptional(names),
      roles: z.exactOptional(names),
      config: z.exactOptional(z.record(name, z.nullable(text))),
    }),
    z.object({ kind: z.literal('rename-member'), member: name, to: name }),
    /** `force` removes a member that is permanently unreachable. */
    z.object({ kind: z.literal('remove-member'), member: name, force: z.boolean() }),
    z.object({ kind: z.literal('add-member'), member: name }),
    z.object({ kind: z.literal('create-group'), group: name, description: text, members: names }),
    z.object({
      kind: z.literal('edit-group'),
      group: name,
      description: z.exactOptional(text),
      members: z.exactOptional(names),
    }),
    z.object({ kind: z.literal('remove-group'), group: name }),
    /** Canceling the operation of a join token revokes the token. */
    z.object({ kind: z.literal('cancel-operation'), operation: uuid }),
    z.object({ kind: z.literal('acknowledge-warning'), warning: uuid }),
    z.object({ kind: z.literal('delete-warning'), warning: uuid }),
    /** `force` skips the graceful shutdown. */
    z.object({
      kind: z.literal('change-instances'),
      change: z.enum(['start', 'stop', 'restart', 'freeze', 'unfreeze']),
      instances,
      force: z.boolean(),
    }),
    z.object({ kind: z.literal('move-instances'), instances, to: name }),
  ]);
}

const name = z.string().check(z.minLength(1), z.maxLength(255));

/**
 * The actions that an operator can request. The proxy builds the LXD request from these fields and never
 * forwards a raw request.
 */
export const Action = actionSchema({
  name,
  text: z.string().check(z.maxLength(10_000)),
  uuid: z.uuid(),
  names: z.array(name).check(z.maxLength(1000)),
  instances: z.array(z.object({ project: name, name })).check(z.minLength(1), z.maxLength(100)),
});
export type Action = z.infer<typeof Action>;
export type ActionKind = Action['kind'];

/**
 * A running or finished action. The client chooses `id`, which makes retries idempotent. `by` is null for an
 * anonymous user. The state `unknown` means that the action may or may not have completed.
 */
export const ActionRun = z.object({
  id: z.string(),
  action: Action,
  by: z.nullable(z.string()),
  startedAtMs: z.number(),
  endedAtMs: z.nullable(z.number()),
  state: z.enum(['running', 'done', 'failed', 'unknown']),
  /** The ID of the cluster operation. Null if the action has none, or it is not known yet. */
  operation: z.nullable(z.string()),
  /** The number of instances that an evacuation or restore has processed, and the total. */
  progress: z.nullable(z.object({ done: z.number(), total: z.number() })),
  /** The instance currently being moved. Null if there is none or the cluster does not report it. */
  moving: z._default(
    z.nullable(z.object({ instance: z.string(), project: z.exactOptional(z.string()), to: z.string() })),
    null,
  ),
  /** How many instances the finished action moved, stopped and started. Null if unknown. */
  instances: z._default(z.nullable(InstanceOutcomeCounts), null),
  /** Names of the instances that the action stopped. The list may be truncated. */
  stopped: z._default(z.array(z.string()), []),
  /**
   * The final location and status of each affected instance. Set only after an unsuccessful evacuation,
   * restore or move-back.
   */
  placements: z.exactOptional(
    z.array(z.object({ project: z.string(), name: z.string(), location: z.string(), status: z.string() })),
  ),
  /** The server's error message, or the reason why the result is unknown. */
  message: z.nullable(z.string()),
  /** The ID of the rolling maintenance run that started the action. */
  maintenanceRun: z.exactOptional(z.string()),
});
export type ActionRun = z.infer<typeof ActionRun>;

/**
 * Maps an opaque key for each risk in an action preview to its severity. Higher is worse, and a missing key
 * counts as 0.
 */
export const Risks = z.record(z.string(), z.number());
export type Risks = z.infer<typeof Risks>;

/** Body of `POST /api/clusters/:cluster/actions`. */
export const ActionRequest = z.object({
  id: z.uuid(),
  action: Action,
  /**
   * The `risks` from the preview that the user confirmed. If the risks have increased since then, the request
   * fails with 409 `preview-changed`.
   */
  acceptedRisks: z.exactOptional(Risks),
  /**
   * The ETag of the settings that the user edited, from `current.etag` in the preview. If it is outdated, the
   * request fails with 409 `edit-conflict`.
   */
  etag: z.exactOptional(z.string().check(z.maxLength(255))),
});
export type ActionRequest = z.infer<typeof ActionRequest>;

/** Response to `POST .../actions`. For `add-member`, `joinToken` is returned once and never stored. */
export const ActionStarted = z.extend(ActionRun, { joinToken: z.nullable(z.string()) });
export type ActionStarted = z.infer<typeof ActionStarted>;

/**
 * Response to `GET /api/clusters/:cluster/actions/join-tokens`: the valid join tokens, without their secrets.
 */
export const JoinTokens = z.object({
  tokens: z.array(
    z.object({
      /** Canceling this operation revokes the token. */
      operation: z.string(),
      member: z.string(),
      /** Null if the token does not expire or its expiry is unknown. */
      expiresAtMs: z.nullable(z.number()),
    }),
  ),
});
export type JoinTokens = z.infer<typeof JoinTokens>;

/** Body of `POST /api/clusters/:cluster/actions/preview`. */
export const PreviewRequest = z.object({ action: Action });
export type PreviewRequest = z.infer<typeof PreviewRequest>;

/**
 * The current editable settings of a member or group. Field names match the `edit-member` and `edit-group`
 * actions.
 */
export const CurrentSettings = z.object({
  etag: z.nullable(z.string()),
  description: z.string(),
  failure_domain: z.exactOptional(z.string()),
  groups: z.exactOptional(z.array(z.string())),
  roles: z.exactOptional(z.array(z.string())),
  /** The roles that this server lets an operator assign. */
  assignableRoles: z.exactOptional(z.array(z.string())),
  config: z.exactOptional(z.record(z.string(), z.string())),
  members: z.exactOptional(z.array(z.string())),
});
export type CurrentSettings = z.infer<typeof CurrentSettings>;

/** The predicted effects of an action, based on freshly read data. */
export const ActionPreview = z.object({
  /** The fields of the action that are read-only on this server. */
  fixed: z._default(z.array(z.string()), []),
  /** Why the cluster would reject the action. Null if it would accept it. */
  refusal: z.nullable(z.string()),
  /**
   * The predicted effects, most severe first. A `loss` causes downtime or is irreversible, a `warning` is
   * risky, and `plain` is informational.
   */
  effects: z.array(
    z.object({
      weight: z.enum(['loss', 'warning', 'plain']),
      text: z.string(),
      /** True if this effect only summarizes information that is also in `instances`. */
      summary: z.exactOptional(z.boolean()),
    }),
  ),
  /**
   * The predicted outcome for each affected instance, most severe first. Also included if an instance is the
   * reason why the action would be rejected.
   */
  instances: z._default(z.array(InstancePlan), []),
  risks: z._default(Risks, {}),
  /** The settings before the edit. Null unless the action is `edit-member` or `edit-group`. */
  current: z._default(z.nullable(CurrentSettings), null),
  /** Text that the user must type to confirm. Null if a click is enough. */
  toType: z.nullable(z.string()),
  observedAtMs: z.number(),
});
export type ActionPreview = z.infer<typeof ActionPreview>;

/**
 * Response to `GET /api/clusters/:cluster/actions`. `refusal` explains why the caller cannot run actions, and
 * is null if they can. `runs` lists running actions and those of the last day, newest first.
 */
export const ActionsResponse = z.object({ refusal: z.nullable(z.string()), runs: z.array(ActionRun) });
export type ActionsResponse = z.infer<typeof ActionsResponse>;
