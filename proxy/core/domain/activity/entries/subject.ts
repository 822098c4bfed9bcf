/** Finds what a record is about in its API path. */

import { shortFingerprint } from '#core/domain/access/trust.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { decodePathSegment } from '#core/domain/text/path-segment.ts';
import { isFingerprint } from '../operator.ts';
import type { Subject } from './entry.ts';
import type { ActivityRecord } from './records.ts';

const nounOfCollection = (collection: string): string => collection.replace(/s$/, '').replaceAll('-', ' ');

/** Returns the subject, and the pool if it is a volume. `noun` is that of the action, if it has one. */
export function parseSubject(
  { action, path, project, instances }: ActivityRecord,
  noun?: string,
): [Subject | null, pool?: string] {
  const [, , collection, ...rest] = path.split('/').map(decodePathSegment);
  const [first, part, third] = rest;
  if (collection === undefined || first === undefined) return [null];
  if (collection === 'instances') {
    const name = instances.join(', ');
    // LXD gives a log file the path of a backup.
    const isCopy =
      (part === 'snapshots' || part === 'backups') && third !== undefined && !action.includes('-log-');
    return [isCopy ? { noun: nounOfCollection(part), name: `${name}/${third}` } : { noun: 'instance', name }];
  }
  const last = rest.at(-1) ?? first;
  if (collection === 'cluster' && first === 'members')
    return [part === undefined ? null : { noun: 'member', name: part }];
  if (collection === 'storage-pools' && part === 'volumes') {
    const [volume = '', copies, copy] = rest.slice(3);
    // Before Incus 7, the event of a custom volume has its project before its name.
    const own = volume.startsWith(`${project}_`) ? volume.slice(`${project}_`.length) : volume;
    const name = qualifiedName({
      project: project ?? 'default',
      name: copy === undefined ? own : `${own}/${copy}`,
    });
    return [{ noun: copies === undefined ? 'volume' : `volume ${nounOfCollection(copies)}`, name }, first];
  }
  const name = isFingerprint(last) ? shortFingerprint(last) : last;
  return [
    {
      noun: collection === 'certificates' ? 'client' : noun || nounOfCollection(rest.at(-2) ?? collection),
      name: collection === 'projects' ? name : qualifiedName({ project: project ?? 'default', name }),
    },
  ];
}
