/** Extracts the progress of an LXD operation and the resources that it affects. */

import { isMoveCopy } from '~domain/instances/instance-events.ts';
import { instanceLabel } from '~domain/instances/instance.ts';
import { decodePathSegment } from '~domain/text/path-segment.ts';
import type { Operation } from '~wire/operation.ts';

const PERCENT = /(\d{1,3}(?:\.\d+)?)\s?%/;

/**
 * Parses text such as `rootfs: 45% (12.3MB/s)` into a fraction from 0 to 1. Null if there is no percentage.
 */
export function progressShare(progress: string | null): number | null {
  const percent = Number(PERCENT.exec(progress ?? '')?.[1] ?? Number.NaN);
  return percent >= 0 && percent <= 100 ? percent / 100 : null;
}

/**
 * The resource name in an API path: `web-1` for `/1.0/instances/web-1?project=x`. Falls back to the whole
 * path.
 */
export const subjectName = (path: string): string =>
  decodePathSegment(path.split('?', 1)[0]?.split('/').at(-1) ?? '') || path;

/**
 * Returns the names of the resources that an operation affects. Instances are formatted with `instanceLabel`.
 */
export function subjectLabels({ subjects, project = 'default' }: Operation): string[] {
  const labels = subjects.map((path) => {
    const name = subjectName(path);
    if (!/^\/1\.0\/instances\/[^/]+$/.test(path)) return name;
    return isMoveCopy(name) ? '(temporary copy)' : instanceLabel({ project, name });
  });
  return [...new Set(labels)];
}
