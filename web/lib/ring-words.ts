/** Messages that explain why polled data is missing and how to fix it. */
import type { ClusterIdentity, Failure, PartState, Rings } from '~wire/snapshot.ts';
import { failureWord } from '~domain/witness.ts';

export type Topic = keyof Rings | 'groups';

type TopicWords = {
  what: string;
  /** The API extension that the data requires. */
  extension: string;
  /** How to get read access, and the write access that comes with it. */
  grant: Wider;
};

type Wider = { which: string; mayChange: string };
const UNRESTRICTED: Wider = { which: 'An unrestricted certificate', mayChange: 'anything' };
const WITH_PROJECTS: Wider = { which: 'A certificate with project access', mayChange: 'those projects' };

const TOPICS: Readonly<Record<Topic, TopicWords>> = {
  state: {
    what: 'load, uptime and free memory',
    extension: 'cluster_member_state',
    grant: UNRESTRICTED,
  },
  resources: { what: 'hardware', extension: 'resources', grant: UNRESTRICTED },
  pools: { what: 'storage pools', extension: 'storage', grant: UNRESTRICTED },
  instances: { what: 'instances', extension: 'instances', grant: WITH_PROJECTS },
  operations: { what: 'operations', extension: 'operation_description', grant: WITH_PROJECTS },
  warnings: { what: 'warnings', extension: 'warnings', grant: UNRESTRICTED },
  events: { what: 'events', extension: 'event_lifecycle', grant: WITH_PROJECTS },
  groups: { what: 'cluster groups', extension: 'clustering_groups', grant: UNRESTRICTED },
};

/** The product name with its major and minor version: `LXD 5.0`, `Incus 6.0`. */
function serverWords({ product, serverVersion }: ClusterIdentity): string {
  if (product === null) return 'This server';
  const name = product === 'incus' ? 'Incus' : 'LXD';
  const version = serverVersion?.match(/^\d+(?:\.\d+)?/)?.[0];
  return version === undefined ? name : `${name} ${version}`;
}

/**
 * Returns null if the poll fully succeeded. `subject` overrides the topic's noun, for example with "load".
 */
export function ringWords(
  topic: Topic,
  { status, failure }: PartState,
  cluster: ClusterIdentity,
  what: string = TOPICS[topic].what,
): string | null {
  const { extension, grant } = TOPICS[topic];
  switch (status) {
    case 'ok':
      return failure === null ? null : `Not all ${what} could be read (${failure.message}).`;
    case 'pending':
      return `${capital(what)}: not loaded yet.`;
    case 'unsupported':
      return `${serverWords(cluster)} does not report ${what}: requires the API extension ${extension}.`;
    case 'refused': {
      if (failure?.kind === 'untrusted')
        return `No access to ${what}: Rollcall's certificate is not trusted.`;
      const refused = `No access to ${what}: Rollcall's certificate lacks permission.`;
      return cluster.hasIdentities
        ? `${refused} Use a view-only identity for read-only access.`
        : `${refused} ${grant.which} can read this, but can also modify ${grant.mayChange}.`;
    }
    case 'failed':
      return `${capital(what)} could not be read: ${failure === null ? 'no response' : reasonWords(failure)}.`;
  }
}

/** Includes the server's error message, which often names the cause, such as a hung storage pool. */
const reasonWords = ({ kind, message }: Failure): string =>
  kind === 'lxd-error' || kind === 'garbage' ? `${failureWord(kind)} (${message})` : failureWord(kind);

const capital = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);
