import { randomBytes } from 'node:crypto';
import { pathOfInstance } from '../instances/instance.ts';
import type { Instance } from '../instances/instance.ts';
import type { Member } from '../member.ts';
import { describeInstance } from './steps.ts';
import type { Run } from './steps.ts';

type Progress = { operationId: string; instance: Instance; target: Member | undefined; durationMs: number };

/**
 * Reports the progress of an evacuation or restore. LXD 6 names the instance being moved, and runs one
 * operation to send it and one to receive it. Other versions put a description in `evacuation_progress`.
 */
export function reportProgress(progress: Progress, run: Run): void {
  const { operationId, instance, target, durationMs } = progress;
  const { world, clock, operations } = run.context;
  if (!world.version.usesEntityUrl) {
    operations.progress(operationId, { evacuation_progress: messageOf(progress, run) });
    return;
  }
  if (!target || target === run.member) return;
  const about = { project: instance.project, resources: { instances: [pathOfInstance(instance)] } };
  operations.progress(operationId, { entity_url: pathOfInstance(instance) });
  const secrets = { control: randomBytes(32).toString('hex'), fs: randomBytes(32).toString('hex') };
  const sending = { class: 'websocket', description: 'Migrating instance', metadata: secrets } as const;
  const ids = [
    { ...about, ...sending, location: run.member.name },
    { ...about, description: 'Creating instance', location: target.name },
  ].map((operation) => operations.start(operation).id);
  clock.setTimeout(() => ids.forEach((id) => operations.finish(id)), durationMs);
}

function messageOf({ instance, target }: Progress, { context, member }: Run): string {
  const label = describeInstance(instance);
  if (!target) return `Stopping ${label}`;
  if (target !== member) return `Migrating ${label} to "${target.name}"`;
  const from = context.world.get(instance.memberId);
  return !from || from === member ? `Starting ${label}` : `Migrating ${label} from "${from.name}"`;
}
