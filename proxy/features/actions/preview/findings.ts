/** The parts that a preview is assembled from. */
import type { PlacementState, Plan } from '../../../domain/placement/types.ts';
import type { ServerInfo } from '../../../lxd/read/cluster.ts';
import type { ActionPreview } from '../../../wire/action.ts';
import type { Operation } from '../../../wire/operation.ts';
import type { ClusterSnapshot, Member } from '../../../wire/snapshot.ts';

/** `partial`: the identity may not be allowed to view all instances. `unreadable`: the request failed and may succeed later. */
export type Visibility = 'all' | 'partial' | 'forbidden' | 'unreadable';

/** The cluster, as it was read for one preview. */
export type Context = {
  snapshot: ClusterSnapshot;
  server: ServerInfo;
  state: PlacementState;
  visibility: Visibility;
  /** Null: they could not be read. */
  operations: readonly Operation[] | null;
  /** Custom volumes in local pools of the member to remove, ready for display. Null: they could not be read. */
  volumes: readonly string[] | null;
  nowMs: number;
};

/** `risk` identifies the effect across previews, since its text may contain figures that change. */
export type Effect = ActionPreview['effects'][number] & { risk?: { key: string; severity: number } };

/** A refusal that also applies to callers who never requested a preview. */
export type Blocker = 'daemon-crash' | 'busy';

export type Findings = { refusal?: string; blocker?: Blocker; effects?: Effect[]; plan?: Plan };

export const plain = (text: string): Effect => ({ weight: 'plain', text });

export const warning = (key: string, text: string): Effect => ({
  weight: 'warning',
  text,
  risk: { key, severity: 1 },
});

export const loss = (key: string, text: string, severity = 2): Effect => ({
  weight: 'loss',
  text,
  risk: { key, severity },
});

export const findMember = ({ snapshot }: Pick<Context, 'snapshot'>, name: string): Member | undefined =>
  snapshot.members.find(({ server_name }) => server_name === name);

export const noSuchMember = (name: string): Findings => ({ refusal: `There is no member ${name}.` });

const MAX_NAMES = 20;

/** Lists more names than `nameList`, because the user decides by them. */
export function listNames(names: readonly string[]): string {
  const omitted = names.length - MAX_NAMES;
  const listed = omitted > 1 ? [...names.slice(0, MAX_NAMES), `${omitted} others`] : names;
  return new Intl.ListFormat('en-GB').format(listed);
}

/** An incomplete list of instances must not read as "no instances". */
export function visibilityEffects({ visibility }: Context): Effect[] {
  if (visibility === 'all') return [];
  const text =
    visibility === 'partial'
      ? 'The identity for actions may not see every instance, so this preview may be incomplete. Grant its group the "viewer" entitlement on the server.'
      : 'The instances could not be read, so Rollcall cannot predict what happens to them.';
  return [loss('visibility', text, visibility === 'partial' ? 2 : 3)];
}
