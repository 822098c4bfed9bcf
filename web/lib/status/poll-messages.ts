/** Messages that explain why polled data is missing and how to fix it. */

import { readOnlyMethod, scriptletCommand } from '~domain/access/grant.ts';
import { failureLabel } from '~domain/members/member-status.ts';
import { capitalize } from '~domain/text/clause.ts';
import type { ClusterIdentity, Failure, PartState, SlowPolls } from '~wire/snapshot.ts';

export type PollTopic = keyof SlowPolls | 'groups';

type TopicInfo = {
  subject: string;
  /** The API extension that the data requires. */
  extension: string;
  /** The permission needed to read the data, and the write access that it also grants. */
  grant: RequiredGrant;
};

type RequiredGrant = { certificate: string; canModify: string };
const UNRESTRICTED: RequiredGrant = { certificate: 'An unrestricted certificate', canModify: 'anything' };
const WITH_PROJECTS: RequiredGrant = {
  certificate: 'A certificate with project access',
  canModify: 'those projects',
};

const TOPICS: Readonly<Record<PollTopic, TopicInfo>> = {
  state: {
    subject: 'load, uptime and free memory',
    extension: 'cluster_member_state',
    grant: UNRESTRICTED,
  },
  resources: { subject: 'hardware', extension: 'resources', grant: UNRESTRICTED },
  pools: { subject: 'storage pools', extension: 'storage', grant: UNRESTRICTED },
  instances: { subject: 'instances', extension: 'instances', grant: WITH_PROJECTS },
  operations: { subject: 'operations', extension: 'operation_description', grant: WITH_PROJECTS },
  warnings: { subject: 'warnings', extension: 'warnings', grant: UNRESTRICTED },
  events: { subject: 'events', extension: 'event_lifecycle', grant: WITH_PROJECTS },
  groups: { subject: 'cluster groups', extension: 'clustering_groups', grant: UNRESTRICTED },
};

/** The product name with its major and minor version: `LXD 5.0`, `Incus 6.0`. */
function serverLabel({ product, serverVersion }: ClusterIdentity): string {
  if (product === null) return 'This server';
  const name = product === 'incus' ? 'Incus' : 'LXD';
  const version = serverVersion?.match(/^\d+(?:\.\d+)?/)?.[0];
  return version === undefined ? name : `${name} ${version}`;
}

/**
 * Explains why polled data is missing, or returns null if the poll succeeded. `subject` replaces the default
 * name of the data, for example with "load".
 */
export function pollStatusMessage(
  topic: PollTopic,
  { status, failure }: PartState,
  cluster: ClusterIdentity,
  rollcall: string,
  subject: string = TOPICS[topic].subject,
): string | null {
  const { extension, grant } = TOPICS[topic];
  switch (status) {
    case 'ok':
      return failure === null ? null : `Not all ${subject} could be read (${failure.message}).`;
    case 'pending':
      return `${capitalize(subject)}: not loaded yet.`;
    case 'unsupported':
      return `${serverLabel(cluster)} does not report ${subject}: requires the API extension ${extension}.`;
    case 'refused': {
      if (failure?.kind === 'untrusted')
        return `No access to ${subject}: Rollcall's certificate is not trusted.`;
      const denied = `No access to ${subject}: Rollcall's certificate lacks permission.`;
      const method = readOnlyMethod(cluster);
      if (method === 'identity') return `${denied} Use a view-only identity for read-only access.`;
      if (method === 'scriptlet' && topic !== 'warnings')
        return `${denied} For read-only access, run: ${scriptletCommand(cluster.key, rollcall)}`;
      return `${denied} ${grant.certificate} can read this, but can also modify ${grant.canModify}.`;
    }
    case 'failed':
      return `${capitalize(subject)} could not be read: ${failure === null ? 'no response' : describeFailure(failure)}.`;
  }
}

/** Replaces an error that an outage explains. The overview's evidence has the error itself. */
export const outageMessage = (topic: PollTopic, subject: string = TOPICS[topic].subject): string =>
  `${capitalize(subject)} could not be read while no server was responding.`;

/** Includes the server's error message, which often names the cause, such as a hung storage pool. */
const describeFailure = ({ kind, message }: Failure): string =>
  kind === 'lxd-error' || kind === 'garbage' ? `${failureLabel(kind)} (${message})` : failureLabel(kind);
