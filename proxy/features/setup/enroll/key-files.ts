/** Writes the files of a new key, and takes over those that an interrupted run left. */

import { type Result, err, ok } from '#core/util/result.ts';
import { pathsIn } from './edit-config.ts';
import { type EnrollFailure, configFailure, reasonOf } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';
import type { Progress } from './progress.ts';

const unwritable = (path: string, reason: string): Result<never, EnrollFailure> =>
  err(
    configFailure(
      `${path} cannot be written: ${reason}`,
      'remove or move it, or use another --name or --config',
      { remedy: 'remove or move it, or enter another name' },
    ),
  );

const inUse = (path: string, configPath: string): Result<never, EnrollFailure> =>
  err(
    configFailure(
      `${path} already exists, and ${configPath} uses it`,
      'use another --name, or rename the file and update the configuration',
      { remedy: 'enter another name' },
    ),
  );

const inTheWay = (path: string, others: readonly string[]): Result<never, EnrollFailure> =>
  others.length === 0
    ? unwritable(path, 'the file already exists')
    : err(
        configFailure(
          `these files already exist: ${[path, ...others].join(', ')}`,
          'remove them if they are left from a former cluster, or use another --name or --config',
          { remedy: 'remove them if they are left from a former cluster, or enter another name' },
        ),
      );

/**
 * `texts` maps paths to their content. `steps` are recorded with the paths, before anything is written.
 * `later` are the files that further steps would write, so that one error names all that are in the way.
 */
export function writeKeyFiles(
  { place, configPath }: { place: EnrollFileSystem; configPath: string },
  progress: Progress,
  texts: ReadonlyMap<string, string>,
  steps: Parameters<Progress['record']>[0],
  later: readonly string[] = [],
): Result<null, EnrollFailure> {
  const { files: earlier = [], pair: earlierPair } = progress.read();
  const created: string[] = [];
  let path = '';
  try {
    // A kill can leave a file incomplete. Any other content was put there by someone else.
    const leftovers = earlier.filter((each) => {
      path = each;
      const found = place.read(each);
      return found !== null && [...texts.values()].some((text) => text.startsWith(found));
    });
    const existing = (paths: readonly string[]): string[] =>
      paths.filter((each) => {
        path = each;
        return !leftovers.includes(each) && place.read(each) !== null;
      });
    const [taken, ...alsoTaken] = existing([...texts.keys()]);
    if (taken !== undefined) {
      const others = [...alsoTaken, ...existing(later)];
      const configured = pathsIn(place.read(configPath) ?? '', configPath);
      const used = [taken, ...others].find((each) => configured.has(each));
      return used === undefined ? inTheWay(taken, others) : inUse(used, configPath);
    }
    for (path of leftovers) if (place.read(path) !== texts.get(path)) place.remove(path);
    const recorded = progress.record({ ...steps, files: [...texts.keys()] });
    if (!recorded.ok) return recorded;
    for (const [each, text] of texts) {
      path = each;
      if (place.read(path) !== null) continue;
      place.create(path, text);
      created.push(path);
    }
    return ok(null);
  } catch (error) {
    for (const each of created) place.remove(each);
    if (earlierPair === undefined) progress.clear();
    return unwritable(path, reasonOf(error));
  }
}

/** Call it only if the server does not trust the key and the configuration does not list it. */
export function discardKeyFiles(place: EnrollFileSystem, progress: Progress): void {
  for (const path of progress.read().files ?? []) place.remove(path);
  progress.clear();
}
