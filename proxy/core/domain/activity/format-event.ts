/** Describes LXD lifecycle events. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import { shortFingerprint } from '../access/trust.ts';
import { instanceLabel } from '../instances/instance.ts';
import { decodePathSegment } from '../text/path-segment.ts';
import { isFingerprint } from './operator.ts';

/**
 * An event description, split around the resource name so that the name can be rendered as untrusted text.
 * The name may be empty.
 */
type EventDescription = { before: string; name: string; after: string };

/** Replaces the last part of an action name where it is not the usual verb. */
const VERBS: ReadonlyMap<string, string> = new Map([
  ['migrated', 'moved'],
  ['pushed', 'uploaded'],
  ['retrieved', 'downloaded'],
  ['shutdown', 'shut down'],
  ['updated', 'changed'],
]);

/** Replaces the resource type where it is not the usual noun. Instance names appear without a noun. */
const NOUNS: ReadonlyMap<string, string> = new Map([
  ['cluster-member', 'member'],
  ['instance', ''],
  ['instance-backup', 'backup'],
  ['instance-snapshot', 'snapshot'],
  ['network-acl', 'network ACL'],
  ['network-load-balancer', 'load balancer'],
  ['storage-volume', 'volume'],
  ['storage-volume-backup', 'volume backup'],
  ['storage-volume-snapshot', 'volume snapshot'],
]);

export function pluralOf(noun: string): string {
  if (noun === '') return 'instances';
  return noun.endsWith('y') ? `${noun.slice(0, -1)}ies` : `${noun}${noun.endsWith('s') ? 'es' : 's'}`;
}

/** Fixed phrases for actions that do not fit "noun name verb", or whose subject has no readable name. */
const PHRASES: ReadonlyMap<string, string> = new Map([
  ['cluster-certificate-updated', 'cluster certificate changed'],
  ['cluster-disabled', 'clustering disabled'],
  ['cluster-enabled', 'clustering enabled'],
  ['cluster-token-created', 'join token created'],
  ['config-updated', 'server configuration changed'],
  ['operation-cancelled', 'operation canceled'],
  ['warning-acknowledged', 'warning acknowledged'],
  ['warning-deleted', 'warning deleted'],
  ['warning-reset', 'warning set to new'],
]);

/** Actions inside an instance, as the words before and after its name. */
const IN_INSTANCE_PHRASES = new Map<string, readonly [before: string, after: string]>([
  ['instance-backup-failed', ['backup of', 'failed']],
  ['instance-console', ['console of', 'opened']],
  ['instance-console-reset', ['console log of', 'cleared']],
  ['instance-console-retrieved', ['console log of', 'read']],
  ['instance-exec', ['command run in', '']],
  ['instance-file-deleted', ['file deleted in', '']],
  ['instance-file-pushed', ['file uploaded to', '']],
  ['instance-file-retrieved', ['file read from', '']],
  ['instance-ready', ['', 'finished booting']],
  ['instance-metadata-updated', ['image metadata of', 'changed']],
]);

/** Shortens certificate and image fingerprints as the LXD CLI does. Other names are unchanged. */
const shortName = (name: string): string => (isFingerprint(name) ? shortFingerprint(name) : name);

export const hasNoEffect = ({ edit }: Pick<LifecycleEvent, 'edit'>): boolean =>
  edit?.differences.length === 0;

/** Servers also report an edit of a network or a profile that they reject. */
const mayHaveNoEffect = (event: LifecycleEvent): boolean =>
  hasNoEffect(event) ||
  event.action === 'network-updated' ||
  (event.action === 'profile-updated' && event.edit === undefined);

export function parseAction(event: LifecycleEvent): { verb: string; noun: string } | null {
  const [, type, verb] =
    /^([a-z-]{1,40})-([a-z]{1,20}ed|rebuilt|reset|shutdown|run)$/.exec(event.action) ?? [];
  if (type === undefined || verb === undefined) return null;
  return {
    verb: verb === 'updated' && mayHaveNoEffect(event) ? 'edited' : (VERBS.get(verb) ?? verb),
    noun: NOUNS.get(type) ?? type.replaceAll('-', ' '),
  };
}

/** The event's subject as the LXD CLI names it: `web-1`, `shop/db`, or `web-1/daily` for a snapshot. */
function nameOf({ action, source, subject, subjectName, project }: LifecycleEvent): string {
  const [, , collection, name = '', part] = source.split('/');
  if (collection !== 'instances' || name === '') return subjectName ?? shortName(subject);
  const ofPart =
    part !== undefined && !IN_INSTANCE_PHRASES.has(action) && subject !== decodePathSegment(name);
  const label = instanceLabel({ project: project ?? 'default', name: decodePathSegment(name) });
  return ofPart ? `${label}/${subject}` : label;
}

/** Returns a description such as `web-1 started`. */
export function describeEvent(event: LifecycleEvent): EventDescription {
  const { action } = event;
  const phrase = PHRASES.get(action);
  if (phrase !== undefined) return { before: phrase, name: '', after: '' };
  const [inside, known] = [IN_INSTANCE_PHRASES.get(action), parseAction(event)];
  const [before, after] = inside ?? [known?.noun ?? '', known?.verb ?? ''];
  return { before, name: nameOf(event), after };
}
