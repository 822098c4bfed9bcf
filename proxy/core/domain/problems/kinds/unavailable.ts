/** Storage pools and networks that a member failed to bring up. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import {
  RESOURCE_LABELS,
  currentUnavailable,
  describeDependents,
} from '#core/domain/resources/unavailable.ts';
import { abridge } from '#core/domain/text/abridge.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { UnavailableResource } from '#core/wire/unavailable.ts';
import type { Warning } from '#core/wire/warning.ts';
import { type ProblemKind, is, was } from '../kind.ts';
import { namesOf } from '../phrases.ts';
import { RECOVERED, byMember } from '../recovery.ts';

export const resourceOn = (
  member: Member | undefined,
  { kind, name, project }: ProblemSubject,
): UnavailableResource | undefined =>
  member?.unavailable?.find((each) => each.kind === kind && each.name === name && each.project === project);

/** Omits the projects unless all dependent instances are known. */
const projectParamsOf = (instances: UnavailableResource['instances']): ProblemRecord['params'] =>
  instances === null || instances.count > instances.names.length
    ? {}
    : { projects: [...new Set(instances.names.map(({ project }) => project))].toSorted() };

/** The daemon raises these again after each attempt. See `storageStartup` and `networkStartup` in LXD. */
const WARNINGS = {
  pool: { type: 'Storage pool unavailable', path: '/1.0/storage-pools' },
  network: { type: 'Network unavailable', path: '/1.0/networks' },
} as const;

/** A message quotes up to three errors, and Discord allows 2,000 characters. */
const MAX_ERROR_CHARS = 300;

function errorParams(
  { kind, name, project = 'default' }: Pick<UnavailableResource, 'kind' | 'name' | 'project'>,
  member: Member,
  warnings: readonly Warning[],
): ProblemRecord['params'] {
  const { type, path } = WARNINGS[kind];
  const warning = warnings.find(
    (each) =>
      each.type === type &&
      each.location === member.server_name &&
      (each.project || 'default') === project &&
      each.entity_url.split('?')[0] === `${path}/${encodeURIComponent(name)}`,
  );
  const error = warning?.last_message.replaceAll(/\s+/g, ' ').trim();
  return error ? { error: abridge(error, MAX_ERROR_CHARS) } : {};
}

/** `suspects` says what to check if the server gives no reason. */
const unavailableKind = (
  kind: UnavailableResource['kind'],
  suspects: (name: string | null) => string,
): ProblemKind => ({
  detect: ({ snapshot, nowMs }) =>
    snapshot.members.flatMap((member) =>
      currentUnavailable(member, snapshot, nowMs)
        .filter((resource) => resource.kind === kind)
        .map(({ name, project, since, stale, instances }) => ({
          subject: { kind, name, ...(project && { project }), member: member.server_name },
          level: 'degraded',
          params: {
            ...projectParamsOf(instances),
            ...errorParams({ kind, name, ...(project && { project }) }, member, snapshot.warnings),
          },
          since,
          state: stale ? 'unobserved' : 'present',
        })),
    ),
  // A resource leaves the member's list only when a check finds it available.
  recovery: byMember((member, _situation, { subject }) =>
    resourceOn(member, subject) ? 'unobserved' : RECOVERED,
  ),
  notifies: 'faults',
  label: 'unavailable',
  wording: { present: is('unavailable'), past: was('unavailable'), resolved: is('available again') },
  groupBy: ({ subject }) => [subject.project, subject.name],
  sentence({ first, members }) {
    const resources = members.flatMap((member) => resourceOn(member, first.subject) ?? []);
    const [resource] = resources;
    if (resource === undefined) return null;
    const state = resources.some(({ stale }) => stale)
      ? `was unavailable on ${namesOf(members)} when last checked`
      : `is unavailable on ${namesOf(members)}`;
    const impact = describeDependents(resources) ?? 'Instances that use it cannot start.';
    return `${RESOURCE_LABELS[kind]} ${qualifiedName(resource)} ${state}. ${impact}`;
  },
  nextStep: ({ subject: { name, member }, params }) =>
    params.error
      ? `Fix the cause on ${member}. The daemon retries every minute.`
      : `On ${member}, check that ${suspects(name)}.`,
});

export const poolUnavailable = unavailableKind(
  'pool',
  (name) => `the disk, mount or storage service behind pool ${name} is available`,
);

export const networkUnavailable = unavailableKind(
  'network',
  (name) => `the parent interface or uplink of network ${name} exists and that its ports are free`,
);
