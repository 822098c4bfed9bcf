import { Link } from 'react-router';
import { areInstancesLive, isFresh } from '~domain/freshness.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { memberState } from '~domain/members/conclusion.ts';
import type { Instance } from '~wire/instance.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { compareNatural } from '../../lib/natural.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';
import { InstanceLink } from '../InstanceLink.tsx';
import { StatusShape } from '../StatusShape.tsx';
import { InstanceShape } from './InstanceStatus.tsx';

type InstanceNamesProps = {
  member: Member;
  /** The instances on the member. */
  instances: readonly Instance[];
  snapshot: ClusterSnapshot;
  nowMs: number;
  max: number;
};

/** Names a member's instances: those with a problem first, then the running ones. It renders flex items. */
export function InstanceNames({ member, instances, snapshot, nowMs, max }: InstanceNamesProps) {
  const paths = usePaths();
  // The list still says Running in the first seconds of an outage.
  const isLive =
    isFresh(snapshot, snapshot, nowMs) &&
    areInstancesLive(snapshot.rings.instances, nowMs) &&
    memberState(member, snapshot, nowMs, false) !== 'offline';
  const failed = new Set(snapshot.instanceProblems?.map(qualifiedName));
  const rankOf = (each: Instance): number =>
    failed.has(qualifiedName(each)) || each.status === 'Error'
      ? 0
      : (each.lastKnown ?? each).status === 'Stopped'
        ? 2
        : 1;
  const sorted = instances.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || compareNatural(qualifiedName(a), qualifiedName(b)),
  );
  return (
    <>
      {sorted.slice(0, max).map((each) => {
        const status = isLive ? each.status : 'Unknown';
        return (
          <span key={qualifiedName(each)} className="flex min-w-0 items-center gap-1.5">
            {status !== 'Unknown' && rankOf(each) === 0 ? (
              <StatusShape shape={status === 'Running' ? 'attention' : 'offline'} className="size-3" />
            ) : (
              <InstanceShape status={status} />
            )}
            <InstanceLink instance={each} label={qualifiedName(each)} className="one-line relative" />
            <UntrustedText text={status} className="sr-only" />
          </span>
        );
      })}
      {sorted.length > max && (
        <Link
          to={paths.member(snapshot.cluster.key, member.server_name, 'instances')}
          aria-label={`+${sorted.length - max} more`}
          className="relative shrink-0 text-accent hover:underline"
        >
          +{sorted.length - max}
        </Link>
      )}
    </>
  );
}
