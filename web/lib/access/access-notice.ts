/** Summarizes the data that Rollcall's certificate cannot read, and the commands that give it read access. */

import {
  VIEWERS_GROUP,
  VIEWER_TOKEN,
  metricsCommand,
  readOnlyMethod,
  scriptletCommand,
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
    // An identity may already be named rollcall, so it joins the group instead of being replaced.
    if (trust.grant?.kind === 'identity') {
      const command = `${VIEWERS_GROUP}; lxc auth identity group add tls/rollcall viewers`;
      return { text, steps: [{ description: 'For read-only access, run on a member', command }] };
    }
    const steps = [
      { description: 'For read-only access, run on a member', command: `${VIEWERS_GROUP}; ${VIEWER_TOKEN}` },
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
