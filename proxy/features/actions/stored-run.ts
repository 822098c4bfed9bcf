/** Converts action runs to and from history records of kind `action`. */
import * as z from 'zod/mini';
import { DAY_MS } from '../../domain/time.ts';
import type { StoredRecord } from '../../history/store.ts';
import { ActionRun } from '../../wire/action.ts';
import { INSTANCE_OUTCOMES } from '../../wire/instance-plan.ts';
import { AuthMethod } from '../../wire/session.ts';
import { hasStepPerInstance } from './steps.ts';
import type { TrackedInstance } from './tracked-instances.ts';

export const RECORD_KIND = 'action';
/** How long a run is stored and listed after it has ended. */
export const RETENTION_MS = DAY_MS;

export type Requester = z.infer<typeof Requester>;
const Requester = z.object({ name: z.nullable(z.string()), by: AuthMethod, address: z.string() });

export type StoredRun = {
  cluster: string;
  run: ActionRun;
  requester: Requester;
  /** The instances that the action affects. Cleared when the run ends. */
  plan: TrackedInstance[];
  /**
   * The number of required steps after the current one. The steps themselves are not stored, so they are not
   * executed after a restart.
   */
  stepsLeft: number;
  /** The member's status after an unsuccessful evacuation, restore or move-back. Null if it is not known. */
  memberStatus: string | null;
};

const InstanceState = z.object({
  project: z.string(),
  name: z.string(),
  location: z.string(),
  status: z.string(),
});

const RecordBody = z.object({
  cluster: z.string(),
  run: ActionRun,
  asker: Requester,
  plan: z.optional(
    z.array(z.extend(InstanceState, { outcome: z.enum(INSTANCE_OUTCOMES), moves: z.boolean() })),
  ),
  /** Earlier Rollcall versions stored this field instead of `plan`. */
  fated: z._default(
    z.array(z.object({ fate: z.enum(['moves', 'restarts', 'stops', 'starts']), instance: InstanceState })),
    [],
  ),
  stepsLeft: z.optional(z.number()),
  memberStatus: z._default(z.nullable(z.string()), null),
});
type RecordBody = z.infer<typeof RecordBody>;

export function toRecord({ requester, ...stored }: StoredRun): StoredRecord {
  const { id, startedAtMs, endedAtMs } = stored.run;
  const untilMs = endedAtMs === null ? null : endedAtMs + RETENTION_MS;
  return { kind: RECORD_KIND, id, atMs: startedAtMs, untilMs, body: { ...stored, asker: requester } };
}

/** Returns null if the record's body cannot be parsed. */
export function fromRecord({ body }: StoredRecord): StoredRun | null {
  const parsed = RecordBody.safeParse(body);
  if (!parsed.success) return null;
  const { cluster, run, asker, plan, fated, stepsLeft, memberStatus } = parsed.data;
  return {
    cluster,
    run,
    requester: asker,
    plan: plan ?? fated.map(fromLegacyPlan),
    stepsLeft: stepsLeft ?? stepsLeftByProgress(run),
    memberStatus,
  };
}

function fromLegacyPlan({ fate, instance }: RecordBody['fated'][number]): TrackedInstance {
  if (fate !== 'moves') return { ...instance, outcome: fate, moves: fate === 'restarts' };
  return {
    ...instance,
    outcome: instance.status === 'Stopped' ? 'moves-stopped' : 'live-migrates',
    moves: true,
  };
}

const stepsLeftByProgress = ({ action, progress }: ActionRun): number =>
  hasStepPerInstance(action) && progress !== null ? Math.max(0, progress.total - progress.done - 1) : 0;
