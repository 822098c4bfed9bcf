/** Types and helpers for building action previews. */

import type { PlacementState, Plan } from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import type { ActionPreview, Risks } from '#core/wire/action.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';

/**
 * How much of the instance list is available. It is `partial` if permissions may hide some instances, and
 * `unreadable` if the request failed but may succeed later.
 */
export type Visibility = 'all' | 'partial' | 'forbidden' | 'unreadable';

/** The cluster state that a preview is computed from. */
export type Context = {
  snapshot: ClusterSnapshot;
  server: ServerInfo;
  state: PlacementState;
  visibility: Visibility;
  /** Null if the operations could not be read. */
  operations: readonly Operation[] | null;
  /**
   * Display names of the custom volumes in the local pools of the member being removed. Null if the volumes
   * could not be read.
   */
  volumes: readonly string[] | null;
  nowMs: number;
};

/**
 * The keys of `risks`, each a code and a subject, identify the same effect in different previews. The text cannot be used for that, because it
 * may contain changing numbers.
 */
export type Effect = ActionPreview['effects'][number] & { risks?: Risks };

/** A reason to reject an action that is always enforced, even if the client did not request a preview. */
export type Blocker = 'daemon-crash' | 'busy';

export type Findings = { refusal?: string; blocker?: Blocker; effects?: Effect[]; plan?: Plan };

export const plain = (text: string): Effect => ({ weight: 'plain', text });

type Keys = string | readonly string[];

export const risksAt = (keys: Keys, severity: number): Risks =>
  Object.fromEntries([keys].flat().map((key) => [key, severity]));

export const warning = (keys: Keys, text: string): Effect => ({
  weight: 'warning',
  text,
  risks: risksAt(keys, 1),
});

export const loss = (keys: Keys, text: string, severity = 2): Effect => ({
  weight: 'loss',
  text,
  risks: risksAt(keys, severity),
});

export const findMember = ({ snapshot }: Pick<Context, 'snapshot'>, name: string): Member | undefined =>
  snapshot.members.find(({ server_name }) => server_name === name);

export const noSuchMember = (name: string): Findings => ({ refusal: `There is no member ${name}.` });

const MAX_NAMES = 20;

/** Like `nameList`, but shows more names, because the user needs them to decide whether to proceed. */
export function listNames(names: readonly string[]): string {
  return nameList(names, { max: MAX_NAMES + 1 });
}

/**
 * Warns if the instance list is incomplete, so that the user does not assume that no instances are affected.
 */
export function visibilityEffects({ visibility }: Context): Effect[] {
  if (visibility === 'all') return [];
  const text =
    visibility === 'partial'
      ? 'The identity for actions may not see every instance, so this preview may be incomplete. Grant its group the "viewer" entitlement on the server.'
      : 'The instances could not be read, so Rollcall cannot predict what happens to them.';
  return [loss('visibility', text, visibility === 'partial' ? 2 : 3)];
}
