/** Derives one alertable problem for each unavailable pool or network and each watched instance. */
import { qualifiedName } from '../../domain/instance-name.ts';
import { describeProblems } from '../../domain/reasons/instances.ts';
import { RESOURCE_LABELS, describeDependents, resourceKey } from '../../domain/unavailable.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { UnavailableResource } from '../../wire/unavailable.ts';
import type { Reason, ReasonCode } from '../../wire/verdict.ts';
import type { Problem } from './problems.ts';

export const HOSTED_CODES: ReadonlySet<ReasonCode> = new Set([
  'pool-unavailable',
  'network-unavailable',
  'instance-stopped',
  'instance-not-restarted',
  'instance-error',
  'instance-restart-loop',
]);

const HOSTED = 'hosted/';
export const isHostedKey = (key: string): boolean => key.startsWith(HOSTED);

const describeUnavailable = (resource: UnavailableResource, member: string): string =>
  `${RESOURCE_LABELS[resource.kind]} ${qualifiedName(resource)} is unavailable on ${member}. ` +
  (describeDependents([resource]) ?? 'Instances that use it cannot start.');

/** Includes the date, because alerts are stored and can be delivered late. */
const formatTime = (atMs: number): string =>
  `${new Date(atMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

/**
 * The verdict omits a problem while its member is unreachable. That is no recovery, so such a problem keeps
 * an existing alert open but does not raise one.
 */
export function hostedProblems(snapshot: ClusterSnapshot, reasons: readonly Reason[]): Problem[] {
  const reported = new Set(
    reasons
      .filter(({ code, level }) => HOSTED_CODES.has(code) && level !== 'notice')
      .flatMap(({ subjects = [] }) => subjects)
      .map(({ kind, project = 'default', name, member }) => JSON.stringify([kind, project, name, member])),
  );
  const create = (key: string, subject: [string, string, string, string], text: string): Problem => ({
    key: HOSTED + key,
    member: subject[3],
    level: 'degraded',
    text,
    hidesMemberStatus: false,
    afterMs: reported.has(JSON.stringify(subject)) ? 0 : Number.POSITIVE_INFINITY,
  });
  return [
    ...snapshot.members.flatMap(({ server_name: member, unavailable = [] }) =>
      unavailable.map((resource) =>
        create(
          `${resourceKey(resource)}/${member}`,
          [resource.kind, resource.project ?? 'default', resource.name, member],
          describeUnavailable(resource, member),
        ),
      ),
    ),
    ...(snapshot.instanceProblems ?? [])
      .filter(({ watched }) => watched)
      .map((problem) => {
        const { project, name, member } = problem;
        return create(
          `instance/${project}/${name}`,
          ['instance', project, name, member],
          describeProblems([problem], formatTime),
        );
      }),
  ];
}
