/** Context shared by the tabs of the member page. */
import { createContext, use } from 'react';
import type { Member } from '~wire/snapshot.ts';
import type { Board } from '../../components/useBoard.ts';
import type { At } from '../../url/at.tsx';

export type MemberScene = Board & {
  /** The cluster key. */
  cluster: string;
  member: Member;
  at: At;
};

export const MemberContext = createContext<MemberScene | null>(null);

/** Must be called inside `MemberPage`, which provides the context only if the member exists. */
export function useMember(): MemberScene {
  const scene = use(MemberContext);
  if (scene === null) throw new Error('useMember must be used inside MemberPage.');
  return scene;
}
