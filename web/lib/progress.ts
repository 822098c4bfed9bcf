/** The progress of an operation, out of LXD's words for it. Pure. */
import { instanceLabel } from '~domain/instance.ts';
import { isMoveCopy } from '~domain/instance-events.ts';
import type { Operation } from '~wire/operation.ts';
import { decoded } from './foreign.ts';

const PERCENT = /(\d{1,3}(?:\.\d+)?)\s?%/;

/** The share (0 to 1) that `rootfs: 45% (12.3MB/s)` tells of; null where it tells of none. */
export function progressShare(progress: string | null): number | null {
  const percent = Number(PERCENT.exec(progress ?? '')?.[1] ?? Number.NaN);
  return percent >= 0 && percent <= 100 ? percent / 100 : null;
}

/** What an API path is about, by its name: `web-1` of `/1.0/instances/web-1?project=x`; the path where it names nothing. */
export const subjectName = (path: string): string =>
  decoded(path.split('?', 1)[0]?.split('/').at(-1) ?? '') || path;

/** The names of an operation's subjects, with instances as `instanceLabel` has them. */
export function subjectLabels({ subjects, project = 'default' }: Operation): string[] {
  const labels = subjects.map((path) => {
    const name = subjectName(path);
    if (!/^\/1\.0\/instances\/[^/]+$/.test(path)) return name;
    return isMoveCopy(name) ? '(copy for a move)' : instanceLabel({ project, name });
  });
  return [...new Set(labels)];
}
