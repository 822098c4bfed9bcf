import { createHash } from 'node:crypto';
import type { Member } from '../member.ts';
import type { Requestor } from '../operations.ts';
import type { Cluster } from '../request.ts';
import { evacuationRules } from './rules.ts';
import type { EvacuationRules, RequestorForm } from './rules.ts';

/** The subset of `Cluster` that evacuations, restores and moves need. */
export type Context = Pick<
  Cluster,
  | 'seed'
  | 'world'
  | 'clock'
  | 'events'
  | 'operations'
  | 'instances'
  | 'pools'
  | 'volumes'
  | 'projects'
  | 'networks'
  | 'placementGroups'
  | 'crash'
>;

export const rulesOf = ({ world }: Pick<Cluster, 'world'>): EvacuationRules =>
  evacuationRules[world.version.name];

/**
 * Returns the `requestor` field for events of an operation that runs on `member`. Null omits the field, and
 * undefined attributes the event to the control API.
 */
export function requestorIn(
  form: RequestorForm,
  member: Member,
  client: Requestor | undefined,
): Requestor | null | undefined {
  if (form === 'client') return client;
  if (form === 'missing') return null;
  if (form === 'empty') return { username: '', protocol: '', address: '' };
  const fingerprint = createHash('sha256').update(member.url).digest('hex');
  return { username: fingerprint, protocol: 'cluster', address: `127.0.0.1:${32_900 + member.id}` };
}
