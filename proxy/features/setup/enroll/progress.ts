/**
 * Records an unfinished enrollment or removal in a private file next to the configuration. Each step is recorded
 * before it runs, so the same command can complete the work after the process was killed.
 */

import { basename, dirname } from 'node:path';
import { z } from 'zod';
import { progressFile } from '#core/config/progress-file.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { type EnrollFailure, configFailure, reasonOf } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';

const Steps = z.object({
  /** The cluster's name in the configuration. */
  name: z.string().optional(),
  /** The last token that was requested from the server. It may still be pending. */
  tokenName: z.string().optional(),
  /** The name under which the server trusts `pair`, if it does. */
  trustName: z.string().optional(),
  pair: z.object({ certPem: z.string(), keyPem: z.string() }).optional(),
  /** Absolute paths of the files that the task creates or deletes. */
  files: z.array(z.string()).optional(),
  /** The certificates that a removal revokes. */
  fingerprints: z.array(z.string()).optional(),
});
type Steps = z.infer<typeof Steps>;

export const ENROLLMENT_TASKS = ['monitoring', 'metrics', 'actions', 'renewal'] as const;
type Task = (typeof ENROLLMENT_TASKS)[number] | 'removal';

export type Progress = {
  path: string;
  /** Empty if the task is not in progress. */
  read(): Steps;
  record(steps: Steps): Result<null, EnrollFailure>;
  clear(): void;
};

/** `fingerprint` identifies the cluster, which may not have a name yet. */
export function progressOf(
  { place, configPath }: { place: EnrollFileSystem; configPath: string },
  task: Task,
  fingerprint: string,
): Progress {
  const path = progressFile(configPath, task, fingerprint);
  function read(): Steps {
    try {
      return Steps.parse(JSON.parse(place.read(path) ?? '{}'));
    } catch {
      // Without a readable record, existing files count as someone else's and are never overwritten.
      return {};
    }
  }
  return {
    path,
    read,
    record(steps) {
      try {
        place.replace(path, JSON.stringify({ ...read(), ...steps }));
        return ok(null);
      } catch (error) {
        const remedy = 'check that its directory exists and that you can write to it';
        return err(
          configFailure(
            `${path} cannot be written: ${reasonOf(error)}`,
            `${remedy}, or use another --config`,
            { remedy },
          ),
        );
      }
    },
    clear() {
      if (Object.keys(read()).length > 0) place.remove(path);
    },
  };
}

/** Finds the clusters with a record of `task`. Returns the start of each fingerprint, which `progressOf` accepts. */
export function clustersInProgress(
  { place, configPath }: { place: EnrollFileSystem; configPath: string },
  task: Task,
): string[] {
  try {
    return place.list(dirname(configPath)).flatMap((file) => {
      const [, fingerprint] = /-([0-9a-f]+)\.tmp$/.exec(file) ?? [];
      return fingerprint && file === basename(progressFile(configPath, task, fingerprint)) ? fingerprint : [];
    });
  } catch {
    // The caller goes on to read the configuration, and reports what is wrong with its path.
    return [];
  }
}

/** A failure keeps the record only if it has a key, which the server may already trust. */
export function settle<T>(progress: Progress, outcome: Result<T, EnrollFailure>): Result<T, EnrollFailure> {
  if (outcome.ok || progress.read().pair === undefined) progress.clear();
  return outcome;
}
