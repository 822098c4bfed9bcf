import { Link } from 'react-router';
import { lastKnownRunning } from '~domain/members/unreachable.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { formatCount } from '../lib/units.ts';
import { UntrustedText } from '../ui/UntrustedText.tsx';
import { useDisplay } from '../url/display.tsx';
import { pagePaths } from '../url/paths.ts';
import { Timestamp } from './Timestamp.tsx';

type LastKnownInstancesProps = { member: Member; snapshot: ClusterSnapshot; nowMs: number };

/** Shows how many instances were running on an unreachable member when they were last observed. */
export function LastKnownInstances({ member, snapshot, nowMs }: LastKnownInstancesProps) {
  const display = useDisplay();
  const last = lastKnownRunning(member, snapshot);
  if (last === null || last.running === 0) return null;
  return (
    <p className="text-soft">
      Last known state:{' '}
      <Link
        to={pagePaths(display, last.atMs).member(snapshot.cluster.key, member.server_name, 'instances')}
        className="underline underline-offset-3"
      >
        {formatCount(last.running)} running {last.running === 1 ? 'instance' : 'instances'}
      </Link>{' '}
      on <UntrustedText text={member.server_name} /> at <Timestamp atMs={last.atMs} nowMs={nowMs} />.
    </p>
  );
}
