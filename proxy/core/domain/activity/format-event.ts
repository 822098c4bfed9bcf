/** Describes LXD lifecycle events. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import { shortFingerprint } from '../access/trust.ts';
import { MIGRATED, describeMove } from '../instances/instance-events.ts';
import { instanceLabel } from '../instances/instance.ts';
import { decodePathSegment } from '../text/path-segment.ts';
import { isFingerprint } from './operator.ts';

/**
 * An event description, split around the resource name so that the name can be rendered as untrusted text.
 * The name may be empty.
 */
export type EventDescription = { before: string; name: string; after: string };

/**
 * The other instances in the same list. If several of them have the same name, that name is shown with its
 * project.
 */
export type NearbyInstances = readonly Pick<Instance, 'project' | 'name'>[];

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

export const hasNoEffect = ({ edit }: LifecycleEvent): boolean => edit?.differences.length === 0;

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
export function nameOf(
  { action, source, subject, subjectName, project }: LifecycleEvent,
  nearby: NearbyInstances = [],
): string {
  const [, , collection, name = '', part] = source.split('/');
  if (collection !== 'instances' || name === '') return subjectName ?? shortName(subject);
  const ofPart =
    part !== undefined && !IN_INSTANCE_PHRASES.has(action) && subject !== decodePathSegment(name);
  const label = instanceLabel({ project: project ?? 'default', name: decodePathSegment(name) }, nearby);
  return ofPart ? `${label}/${subject}` : label;
}

/** Describes events with the same action in one line: `web-1 started`, `12 instances started`. */
export function describeEvents(
  events: readonly [LifecycleEvent, ...LifecycleEvent[]],
  nearby: NearbyInstances = [],
): EventDescription {
  const [first] = events;
  const { action, location, movedTo } = first;
  const count = events.length;
  const name = nameOf(first, nearby);
  if (action === MIGRATED && count === 1) {
    const hasBothEnds = location !== null && movedTo !== undefined;
    return {
      before: '',
      name,
      after: hasBothEnds ? `moved from ${location} to ${movedTo}` : describeMove(first),
    };
  }
  const phrase = PHRASES.get(action);
  if (phrase !== undefined) return { before: phrase, name: '', after: times(count) };
  const inside = IN_INSTANCE_PHRASES.get(action);
  const known = inside === undefined ? parseAction(first) : { noun: inside[0], verb: inside[1] };
  if (known === null) {
    const subject = count === 1 ? ` ${name}` : '';
    return { before: '', name: action.replaceAll('-', ' ') + subject, after: times(count) };
  }
  const { verb, noun } = known;
  // Count distinct subjects, because an action can be repeated on the same one.
  const { size } = new Set(
    events.map((event) => (inside === undefined ? `${event.project} ${event.source}` : nameOf(event))),
  );
  if (size === 1) return { before: noun, name, after: `${verb} ${times(count)}`.trim() };
  const before = inside === undefined ? `${size} ${pluralOf(noun)}` : `${noun} ${size} instances`.trim();
  return { before, name: '', after: verb };
}

const times = (count: number): string => (count === 1 ? '' : `${count} times`);
