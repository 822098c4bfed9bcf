/** Decides which instances affect the verdict. */

import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { WatchDecision } from '#core/wire/instance-watch.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { FindChoices } from './watch-choices.ts';

export type WatchRules = {
  /** `PROJECT/NAME` patterns with the wildcards `*` and `?`. */
  include: readonly string[];
  exclude: readonly string[];
  /** The operators' choices, which come from the store instead of the configuration. */
  choices?: FindChoices;
};

/** Avoids regular expressions, in which many wildcards would cause exponential backtracking. */
function matchesGlob(pattern: string, text: string): boolean {
  let [at, textAt, starAt, resumeAt] = [0, 0, -1, 0];
  while (textAt < text.length) {
    if (pattern[at] === '*') [starAt, resumeAt, at] = [at, textAt, at + 1];
    else if (pattern[at] === '?' || pattern[at] === text[textAt]) [at, textAt] = [at + 1, textAt + 1];
    else if (starAt === -1) return false;
    else [at, textAt, resumeAt] = [starAt + 1, resumeAt + 1, resumeAt + 1];
  }
  return /^\**$/.test(pattern.slice(at));
}

export const matchesPattern = (pattern: string, { project, name }: InstanceRef): boolean =>
  matchesGlob(pattern, `${project}/${name}`);

/** An operator's choice comes first. Among the other settings, an exclusion takes precedence. */
export function decideWatch(instance: MonitoredInstance, rules?: WatchRules): WatchDecision {
  const { autostart, watch } = instance;
  const choice = rules?.choices?.(instance)[0];
  if (choice !== undefined)
    return { watched: choice.watched, decidedBy: 'operator', choice: { by: choice.by, atMs: choice.atMs } };
  const matches = (pattern: string): boolean => matchesPattern(pattern, instance);
  if (watch === false) return { watched: false, decidedBy: 'user.rollcall.watch' };
  if (rules?.exclude.some(matches) === true) return { watched: false, decidedBy: 'watch.exclude' };
  if (watch === true) return { watched: true, decidedBy: 'user.rollcall.watch' };
  if (rules?.include.some(matches) === true) return { watched: true, decidedBy: 'watch.include' };
  return autostart
    ? { watched: true, decidedBy: 'boot.autostart' }
    : { watched: false, decidedBy: 'default' };
}

export const isWatched = (instance: MonitoredInstance, rules?: WatchRules): boolean =>
  decideWatch(instance, rules).watched;

/** After a host outage, an instance also counts if the server restarts it by default, unless it is excluded. */
export const isWorkload = (instance: MonitoredInstance, rules?: WatchRules): boolean =>
  isWatched(
    instance.ephemeral || instance.placement?.noAutostart ? instance : { ...instance, autostart: true },
    rules,
  );
