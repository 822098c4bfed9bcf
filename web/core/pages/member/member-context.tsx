/** Context shared by the tabs of the member page. */

import { createContext, use } from 'react';
import type { Member } from '~wire/snapshot.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import type { At } from '#web/core/url/at.tsx';

export type MemberContextValue = ClusterDashboard & {
  /** The cluster key. */
  cluster: string;
  member: Member;
  at: At;
};

export const MemberContext = createContext<MemberContextValue | null>(null);

/** Must be called inside `MemberLayout`. */
export function useMember(): MemberContextValue {
  const context = use(MemberContext);
  if (context === null) throw new Error('useMember must be used inside MemberLayout.');
  return context;
}
