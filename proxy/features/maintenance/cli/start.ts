/** `rollcall maintenance start`: starts a run, or prints its plan. */

import { randomUUID } from 'node:crypto';
import * as z from 'zod/mini';
import type { ApiClient, ApiFailure } from '#core/cli/api-client.ts';
import type { CommandArgs } from '#core/cli/command-line.ts';
import { EXIT, type Output, errorOutput, successOutput } from '#core/cli/output.ts';
import { isOutOfService } from '#core/domain/maintenance/maintenance.ts';
import { ok, type Result } from '#core/util/result.ts';
import { MaintenancePlan, MaintenanceRun } from '#core/wire/maintenance-run.ts';
import { OutOfServiceMembers } from '#core/wire/maintenance.ts';
import { formatJson, formatPlan, formatRun } from './format.ts';
import { findCluster } from './runs-client.ts';

const MemberNames = z.object({
  snapshot: z.object({
    members: z.array(z.object({ server_name: z.string() })),
    parked: z.exactOptional(OutOfServiceMembers),
  }),
});

/** `selected` is null for all members that are in service. */
export async function startRun(
  api: ApiClient,
  { values, switches }: CommandArgs,
  selected: string[] | null,
): Promise<Output> {
  const cluster = await findCluster(api, values.cluster);
  if (!cluster.ok) return errorOutput(cluster.error.message, EXIT.failed);
  const names = selected === null ? await readMemberNames(api, cluster.value) : ok(selected);
  if (!names.ok) return errorOutput(names.error.message, EXIT.failed);
  const members = names.value;
  if (members.length === 0)
    return errorOutput('Rollcall has not read the members of the cluster yet; try again', EXIT.failed);

  if (switches.has('dry-run')) {
    const plan = await api.post(`${cluster.value}/maintenance/plan`, { members }, MaintenancePlan);
    if (!plan.ok) return errorOutput(plan.error.message, EXIT.failed);
    const output = successOutput((switches.has('json') ? formatJson : formatPlan)(plan.value));
    return plan.value.refusal === null ? output : { ...output, exitCode: EXIT.failed };
  }

  const id = values.run ?? randomUUID();
  const request = { id, members, waitFor: values['wait-for'] };
  const run = await api.post(`${cluster.value}/maintenance`, request, MaintenanceRun);
  if (run.ok) return successOutput((switches.has('json') ? formatJson : formatRun)(run.value));
  const { kind, message } = run.error;
  return errorOutput(
    kind === 'unavailable' ? `${message}; the run may have started, so retry with --run ${id}` : message,
    EXIT.failed,
  );
}

async function readMemberNames(api: ApiClient, cluster: string): Promise<Result<string[], ApiFailure>> {
  const response = await api.get(cluster, MemberNames);
  if (!response.ok) return response;
  const { snapshot } = response.value;
  return ok(
    snapshot.members.map(({ server_name }) => server_name).filter((name) => !isOutOfService(name, snapshot)),
  );
}
