/** What an operator has a cluster do: the shapes of `/api/clusters/:cluster/actions`. */
import * as z from 'zod/mini';
import { InstancePlan } from './instance-plan.ts';
import { InstancesLeft } from './occurrence.ts';

/** Names as the cluster has them; longer ones there are none. */
const name = z.string().check(z.minLength(1), z.maxLength(255));
const text = z.string().check(z.maxLength(10_000));
const names = z.array(name).check(z.maxLength(1000));

const InstanceName = z.object({ project: name, name });

/** A plain value of each kind: the proxy makes the request to the cluster of it, and nothing else is ever sent. */
export const Action = z.discriminatedUnion('kind', [
  /** `auto`: as each instance says by `cluster.evacuate`. */
  z.object({
    kind: z.literal('evacuate'),
    member: name,
    mode: z.enum(['auto', 'stop', 'migrate', 'live-migrate']),
    /** Finishes a failed evacuation. A member that was left Evacuated is first restored without its instances. */
    retry: z.exactOptional(z.boolean()),
  }),
  /** Undoes a failed evacuation on a member that is Online again, which the server refuses to restore. */
  z.object({ kind: z.literal('move-back'), member: name }),
  /** `moveBack`: the instances that had moved away come back; otherwise they stay where they are. */
  z.object({ kind: z.literal('restore'), member: name, moveBack: z.boolean() }),
  /** What is not given stays as it is. `config`: null takes a key away. */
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
  /** `force`: it is gone for good, and can't be asked to leave. */
  z.object({ kind: z.literal('remove-member'), member: name, force: z.boolean() }),
  /** Makes a token by which a machine joins. */
  z.object({ kind: z.literal('add-member'), member: name }),
  z.object({ kind: z.literal('create-group'), group: name, description: text, members: names }),
  z.object({
    kind: z.literal('edit-group'),
    group: name,
    description: z.exactOptional(text),
    members: z.exactOptional(names),
  }),
  z.object({ kind: z.literal('remove-group'), group: name }),
  /** Also takes a join token back. */
  z.object({ kind: z.literal('cancel-operation'), operation: z.uuid() }),
  z.object({ kind: z.literal('acknowledge-warning'), warning: z.uuid() }),
  z.object({ kind: z.literal('delete-warning'), warning: z.uuid() }),
  /** `force`: without waiting for it to shut down. */
  z.object({
    kind: z.literal('change-instances'),
    change: z.enum(['start', 'stop', 'restart', 'freeze', 'unfreeze']),
    instances: z.array(InstanceName).check(z.minLength(1), z.maxLength(100)),
    force: z.boolean(),
  }),
  z.object({
    kind: z.literal('move-instances'),
    instances: z.array(InstanceName).check(z.minLength(1), z.maxLength(100)),
    to: name,
  }),
]);
export type Action = z.infer<typeof Action>;
export type ActionKind = Action['kind'];

/**
 * An action that was begun. `id`: given by whoever asks, so that the same request sent twice begins it once. `by`: null is nobody in
 * particular. `unknown`: it may have been done, but nobody can say.
 */
export const ActionRun = z.object({
  id: z.string(),
  action: Action,
  by: z.nullable(z.string()),
  startedAtMs: z.number(),
  endedAtMs: z.nullable(z.number()),
  state: z.enum(['running', 'done', 'failed', 'unknown']),
  /** The cluster's operation; null: it needs none, or has not told of it yet. */
  operation: z.nullable(z.string()),
  /** Of an evacuation or a restore: how many instances it concerns, and how many of them are done with. */
  progress: z.nullable(z.object({ done: z.number(), total: z.number() })),
  /** The instance that moves now, and the member to which; null: none does, or the cluster does not tell. */
  moving: z._default(
    z.nullable(z.object({ instance: z.string(), project: z.exactOptional(z.string()), to: z.string() })),
    null,
  ),
  /** What became of them, once it has ended; null: nobody knows. */
  instances: z._default(z.nullable(InstancesLeft), null),
  /** The names of those that it stopped, as far as they are kept. */
  stopped: z._default(z.array(z.string()), []),
  /** After an evacuation, restore or move-back that did not succeed: where each affected instance was when it ended. */
  placements: z.exactOptional(
    z.array(z.object({ project: z.string(), name: z.string(), location: z.string(), status: z.string() })),
  ),
  /** Why it failed, in the server's own words, or why nobody knows. */
  message: z.nullable(z.string()),
});
export type ActionRun = z.infer<typeof ActionRun>;

/** The severity of each risk in a preview, by an opaque key. Higher is worse, and a missing key counts as 0. */
export const Risks = z.record(z.string(), z.number());
export type Risks = z.infer<typeof Risks>;

/** Body of `POST /api/clusters/:cluster/actions`. */
export const ActionRequest = z.object({
  id: z.uuid(),
  action: Action,
  /** The `risks` of the preview that the user confirmed. If the preview is worse by now, the response is 409 `preview-changed`. */
  acceptedRisks: z.exactOptional(Risks),
  /** For edits: the `current.etag` of the preview that the form was filled from. A mismatch is 409 `edit-conflict`. */
  etag: z.exactOptional(z.string().check(z.maxLength(255))),
});
export type ActionRequest = z.infer<typeof ActionRequest>;

/** Its answer. `joinToken`: of `add-member`, told this once and kept nowhere. */
export const ActionStarted = z.extend(ActionRun, { joinToken: z.nullable(z.string()) });
export type ActionStarted = z.infer<typeof ActionStarted>;

/** `GET /api/clusters/:cluster/actions/join-tokens`: those by which a machine can still join, without their secrets. */
export const JoinTokens = z.object({
  tokens: z.array(
    z.object({
      /** What is cancelled to take it back. */
      operation: z.string(),
      member: z.string(),
      /** Null: it does not expire, or that is not known. */
      expiresAtMs: z.nullable(z.number()),
    }),
  ),
});
export type JoinTokens = z.infer<typeof JoinTokens>;

/** Body of `POST /api/clusters/:cluster/actions/preview`. */
export const PreviewRequest = z.object({ action: Action });
export type PreviewRequest = z.infer<typeof PreviewRequest>;

/** The editable settings of a member or group, under the field names of `edit-member` and `edit-group`. */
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

/** What an action will do, from data that was read for this answer. */
export const ActionPreview = z.object({
  /** What of the action this server leaves to nobody, by the names that its fields have here. */
  fixed: z._default(z.array(z.string()), []),
  /** Why the cluster would refuse it; null: it would not. */
  refusal: z.nullable(z.string()),
  /** `loss`: something stops or can't be undone; `warning`: allowed, but unwise; `plain`: what happens. The worst first. */
  effects: z.array(
    z.object({
      weight: z.enum(['loss', 'warning', 'plain']),
      text: z.string(),
      /** The text only repeats rows of `instances`. */
      summary: z.exactOptional(z.boolean()),
    }),
  ),
  /** One row per affected instance, worst first. It is also filled when `refusal` is caused by instances. */
  instances: z._default(z.array(InstancePlan), []),
  risks: z._default(Risks, {}),
  /** Set for `edit-member` and `edit-group`. */
  current: z._default(z.nullable(CurrentSettings), null),
  /** What has to be typed before it begins; null: one press is enough. */
  toType: z.nullable(z.string()),
  observedAtMs: z.number(),
});
export type ActionPreview = z.infer<typeof ActionPreview>;

/**
 * `GET /api/clusters/:cluster/actions`. `refusal`: why whoever asks can't act here, and what to do about it; null: they can. `runs`: those
 * under way and those of the last day, the latest first.
 */
export const ActionsAnswer = z.object({ refusal: z.nullable(z.string()), runs: z.array(ActionRun) });
export type ActionsAnswer = z.infer<typeof ActionsAnswer>;
