/** Keeps the instance list current between polls by fetching the instances named in events. */
import type { Heard } from '../../lxd/read/read.ts';
import type { Result } from '../../result.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { Instance } from '../../wire/instance.ts';
import type { Failure } from '../../wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';

type Name = Pick<Instance, 'project' | 'name'>;

export type InstanceFollowerDeps = {
  instances: Instances;
  fetch(instance: Name): Promise<Result<Heard<Instance>, Failure>>;
  /** Called when too many instances changed, an event is incomplete, or an instance could not be fetched. */
  onTooMuch(): void;
  /** Called when all pending events have been applied to the list. */
  onFollowed(): void;
  signal: AbortSignal;
};

export type InstanceFollower = { heard(event: LifecycleEvent): void };

/** If more instances than this are pending, the whole list is reloaded. */
const MAX_DUE = 8;

/**
 * Events that change an instance's status, location or existence. File, console and snapshot events are
 * excluded.
 */
const ACTION =
  /^(?:instance|container|virtual-machine)-(?:created|deleted|started|stopped|shutdown|restarted|paused|resumed|updated|restored|migrated|ready)$/;
const RENAMED = /^(?:instance|container|virtual-machine)-renamed$/;

export function createInstanceFollower(deps: InstanceFollowerDeps): InstanceFollower {
  const { instances, fetch, onTooMuch, onFollowed, signal } = deps;
  /** In event order. Repeated events for a pending instance cause only one request. */
  const due = new Map<string, Name>();
  let asking = false;

  const askOne = async (name: Name): Promise<void> => {
    const answer = await fetch(name);
    if (signal.aborted) return;
    if (answer.ok) instances.put(answer.value.value);
    else if (answer.error.kind === 'not-found') instances.remove(name);
    // LXD also sends events for projects that the certificate cannot access.
    else if (answer.error.kind !== 'forbidden') onTooMuch();
  };
  const askDue = async (): Promise<void> => {
    if (asking) return;
    asking = true;
    for (const [key, name] of due) {
      due.delete(key);
      await askOne(name);
      if (signal.aborted) return;
    }
    asking = false;
    onFollowed();
  };

  return {
    heard({ action, subject, project, previousName }) {
      const isRenamed = RENAMED.test(action);
      // Without the old name, the instance would be listed under both.
      if (isRenamed && previousName === undefined) return onTooMuch();
      if (!isRenamed && !ACTION.test(action)) return;
      for (const each of previousName === undefined ? [subject] : [previousName, subject]) {
        const name = { project: project ?? 'default', name: each };
        due.set(JSON.stringify(name), name);
      }
      if (due.size <= MAX_DUE) {
        void askDue();
        return;
      }
      due.clear();
      onTooMuch();
    },
  };
}
