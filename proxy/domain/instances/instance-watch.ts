/** Decides which instances affect the verdict. */
import type { Instance } from '../../wire/instance.ts';
import type { MonitoredInstance } from '../../wire/placement.ts';

/** `PROJECT/NAME` patterns with the wildcards `*` and `?`. */
export type WatchPatterns = { include: readonly string[]; exclude: readonly string[] };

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

/** `user.rollcall.watch=false` and `exclude` take precedence over every way to include an instance. */
export function isWatched({ project, name, autostart, watch }: Instance, patterns?: WatchPatterns): boolean {
  const matches = (pattern: string): boolean => matchesGlob(pattern, `${project}/${name}`);
  if (watch === false || patterns?.exclude.some(matches) === true) return false;
  return watch === true || autostart === true || patterns?.include.some(matches) === true;
}

/** After a host outage, an instance also counts if the server restarts it by default, unless it is excluded. */
export const isWorkload = (instance: MonitoredInstance, patterns?: WatchPatterns): boolean =>
  isWatched(
    instance.ephemeral || instance.placement?.noAutostart ? instance : { ...instance, autostart: true },
    patterns,
  );
