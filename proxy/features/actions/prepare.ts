/**
 * Validates an action against the current state of the cluster and builds its requests, without sending them.
 */

import type { Cluster } from '#core/cluster/cluster.ts';
import { shapeOf } from '#core/domain/members/member-status.ts';
import { isWorse } from '#core/domain/placement/risks.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { ActionRequest, Risks } from '#core/wire/action.ts';
import type { ApiError } from '#core/wire/api.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { type Acting, NO_CERTIFICATE, actAs } from './acting.ts';
import { readCurrentSettings } from './current-settings.ts';
import { type Assessment, assessAction } from './preview/preview.ts';
import { type ServerVersion, notOffered } from './requests.ts';
import { type Step, stepsOf } from './steps.ts';
import { type TrackedInstance, isMaintenance, trackInstance } from './tracked-instances.ts';

/** The HTTP response for an action that was not started. */
export type Rejection = { status: 400 | 409 | 503; error: ApiError };

export type PreparedAction = {
  steps: Step[];
  plan: TrackedInstance[];
  /** If set, the run is recorded as failed with this error and no request is sent. */
  failure?: Failure;
};

type Preparation = Result<PreparedAction, Rejection>;

export async function prepare(
  cluster: Cluster,
  request: ActionRequest,
  now: () => number,
): Promise<Preparation> {
  const calls = cluster.actor();
  if (calls === null) return err(unreachable(NO_CERTIFICATE));
  const acting = actAs(calls);
  const server = await acting.server();
  if (!server.ok) return err(unreachable(server.error));
  const reason = notOffered(request.action, server.value);
  if (reason !== null) return err(unsupported(reason));
  const assessment = await assessAction(cluster, request.action, now);
  if (!assessment.ok) return err(unreachable(assessment.error));
  const rejection = checkAssessment(assessment.value, request.acceptedRisks);
  return rejection === null ? buildSteps(acting, server.value, request, assessment.value) : err(rejection);
}

function checkAssessment(
  { preview, blocker }: Assessment,
  acceptedRisks: Risks | undefined,
): Rejection | null {
  if (blocker !== null) {
    const code = blocker === 'busy' ? 'busy' : 'would-crash-daemon';
    return { status: 409, error: apiError(code, preview.refusal ?? 'The action was not started.') };
  }
  if (acceptedRisks === undefined) return null;
  if (preview.refusal === null && !isWorse(preview.risks, acceptedRisks)) return null;
  const message = 'The action was not started because its risks have changed since the preview.';
  return {
    status: 409,
    error: apiError(
      'preview-changed',
      message,
      preview.refusal ?? 'Review the new preview and confirm again.',
    ),
  };
}

async function buildSteps(
  acting: Acting,
  server: ServerVersion,
  { action, etag }: ActionRequest,
  { preview }: Assessment,
): Promise<Preparation> {
  const plan = isMaintenance(action) ? preview.instances.map(trackInstance) : [];
  if (action.kind === 'edit-member' || action.kind === 'edit-group') {
    const current = await readCurrentSettings(acting, action, server);
    if (!current.ok) {
      // Record a missing group as a failed run, to be consistent with the other group actions.
      const isMissingGroup = action.kind === 'edit-group' && current.error.kind === 'not-found';
      return isMissingGroup
        ? ok({ steps: [], plan, failure: current.error })
        : err(unreachable(current.error));
    }
    // Compare the ETag here, because some servers ignore If-Match for cluster groups.
    if (etag !== undefined && etag !== current.value.etag)
      return err(editConflict(action.kind === 'edit-member' ? action.member : `The group ${action.group}`));
    return ok({ steps: stepsOf(action, { current: current.value }), plan });
  }
  if (action.kind === 'evacuate' && action.retry === true) {
    const members = await acting.members();
    if (!members.ok) return err(unreachable(members.error));
    const member = members.value.find(({ server_name }) => server_name === action.member);
    // To retry an evacuation, first restore the member without moving its instances back. Skip that step if
    // the server does not support it.
    const restoreFirst =
      member !== undefined &&
      shapeOf(member.status) === 'evacuated' &&
      notOffered({ kind: 'restore', member: action.member, moveBack: false }, server) === null;
    return ok({ steps: stepsOf(action, { restoreFirst }), plan });
  }
  // Rollcall implements move-back itself, so the server cannot validate it. Enforce the preview's refusal here.
  if (action.kind === 'move-back' && preview.refusal !== null) return err(unsupported(preview.refusal));
  if (action.kind === 'move-back' || 'formerNames' in action) {
    const instances = await acting.instances();
    if (!instances.ok) return err(unreachable(instances.error));
    return ok({ steps: stepsOf(action, { plan: preview.instances, instances: instances.value }), plan });
  }
  return ok({ steps: stepsOf(action, { plan: preview.instances }), plan });
}

const unsupported = (reason: string): Rejection => ({ status: 400, error: apiError('not-offered', reason) });

const editConflict = (subject: string): Rejection => ({
  status: 409,
  error: apiError(
    'edit-conflict',
    `${subject} has changed since its settings were read.`,
    'Review the current settings and apply the edit again.',
  ),
});

const unreachable = ({ message }: Failure): Rejection => ({
  status: 503,
  error: apiError('cluster-unreachable', `The action was not started: ${message}`, 'Try again.'),
});
