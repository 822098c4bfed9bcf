import type { Context } from '../evacuation/context.ts';
import type { Instance } from './instance.ts';

/** The reported statuses, in phases of equal length. Undefined means the actual status. */
const PHASES = [undefined, 'Frozen', 'Stopped', 'absent', 'Error', undefined] as const;

/** Makes the API show the intermediate states of a live migration that takes `durationMs`. */
export function showLiveMigration({ id }: Instance, durationMs: number, { instances, clock }: Context): void {
  const show = (phase: number): void => {
    const current = instances.list().find((each) => each.id === id);
    if (!current) return;
    instances.update(current, { shownAs: PHASES[phase] });
    if (phase < PHASES.length - 1) clock.setTimeout(() => show(phase + 1), durationMs / PHASES.length);
  };
  show(0);
}

/** Returns the instance as the API shows it, or undefined while it is in no list. */
export function asShown(instance: Instance): Instance | undefined {
  const { shownAs } = instance;
  if (shownAs === undefined) return instance;
  return shownAs === 'absent' ? undefined : { ...instance, status: shownAs };
}
