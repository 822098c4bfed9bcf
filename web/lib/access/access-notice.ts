/** Summarizes the data that Rollcall's certificate cannot read, and the commands that give it read access. */

import {
  VIEWERS_GROUP,
  joinViewersCommand,
  metricsCommand,
  readOnlyMethod,
  scriptletCommand,
  viewerToken,
} from '~domain/access/grant.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { ACCESS_TOPICS, isInAccessNotice } from './access-topics.ts';
import type { CommandStep } from './read-only-certificate.ts';

/** `steps` is empty if the server offers no more access without write access. */
export type AccessAdvice = { text: string; steps: CommandStep[] };

const EITHER = new Intl.ListFormat('en-GB', { type: 'disjunction' });

/** Returns null if the certificate can read everything. */
export function accessAdvice(
  { cluster, rings: slowPolls, certificates, trust }: ClusterSnapshot,
  rollcall: string,
): AccessAdvice | null {
  const denied = ACCESS_TOPICS.filter((topic) => isInAccessNotice(topic, slowPolls[topic]));
  if (denied.length === 0) return null;
  const text = `Rollcall's certificate cannot read ${EITHER.format(denied)}.`;
  const method = readOnlyMethod(cluster);
  if (method === 'identity') {
    // Only an identity can join a group. Any other certificate has to be replaced.
    if (trust.grant?.kind === 'identity') {
      const command = joinViewersCommand(trust.grant);
      return { text, steps: [{ description: 'For read-only access, run on the server', command }] };
    }
    const steps = [
      {
        description: 'For read-only access, run on the server',
        command: `${VIEWERS_GROUP}; ${viewerToken(trust.grant)}`,
      },
      {
        description: 'Then on the Rollcall host',
        command: `${rollcall} enroll --renew ${cluster.key} TOKEN`,
      },
    ];
    return { text, steps };
  }
  const isExhausted = method === 'metrics' && certificates.metricsNotAfterMs !== undefined;
  if (isExhausted || !denied.includes('instances'))
    return { text: `${text} This server requires write access for that.`, steps: [] };
  const step =
    method === 'scriptlet'
      ? {
          description: 'For read-only access to all but warnings, run on the Rollcall host',
          command: scriptletCommand(cluster.key, rollcall),
        }
      : {
          description: 'For read-only access to instance CPU and memory, run on the Rollcall host',
          command: metricsCommand(cluster.key, rollcall),
        };
  return { text, steps: [step] };
}
