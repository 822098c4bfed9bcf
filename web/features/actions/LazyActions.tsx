import { lazy } from 'react';
import { Suspense } from '../../ui/Suspense.tsx';

const load = () => import('./MemberActions.tsx');
const MemberActions = lazy(async () => ({ default: (await load()).MemberActions }));
const ClusterActions = lazy(async () => ({ default: (await load()).ClusterActions }));

/**
 * The actions menu for a member's row, or for the cluster if `member` is omitted. Lazy-loaded to keep it out
 * of the initial bundle.
 */
export const LazyActions = ({ member }: { member?: string }) => (
  <Suspense>{member === undefined ? <ClusterActions /> : <MemberActions member={member} inRow />}</Suspense>
);
