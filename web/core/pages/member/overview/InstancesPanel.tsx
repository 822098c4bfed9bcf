import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { lastKnownRunning } from '~domain/members/unreachable.ts';
import { instancesQuery } from '../../../api/member-queries.ts';
import { InstanceNames } from '../../../components/instances/InstanceNames.tsx';
import { Timestamp } from '../../../components/time/Timestamp.tsx';
import { formatCount } from '../../../../lib/text/units.ts';
import { Panel } from '../../../../ui/Panel.tsx';
import { useDisplay } from '../../../url/display.tsx';
import { pagePaths } from '../../../url/paths.ts';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { useIsDown } from '../last-known.tsx';
import { useMember } from '../member-context.tsx';

/** About two lines on a laptop. The Instances tab has the rest. */
const MAX_NAMES = 20;

export function InstancesPanel() {
  const { cluster, member, at, view, nowMs } = useMember();
  const { snapshot } = view;
  const query = useQuery(instancesQuery(cluster, member.server_name, at));
  const display = useDisplay();
  const instances = query.data?.value;
  const last = useIsDown() ? lastKnownRunning(member, snapshot) : null;
  return (
    <Panel
      title="Instances"
      tools={
        last !== null &&
        last.running > 0 && (
          <Link
            to={pagePaths(display, last.atMs).member(cluster, member.server_name, 'instances')}
            className="text-sm text-accent hover:underline"
          >
            {formatCount(last.running)} running at <Timestamp atMs={last.atMs} nowMs={nowMs} />
          </Link>
        )
      }
    >
      {instances ? (
        <p className="flex flex-wrap gap-x-5 gap-y-1 px-5 py-2.5 leading-6">
          <InstanceNames
            member={member}
            instances={instances}
            snapshot={snapshot}
            nowMs={nowMs}
            max={MAX_NAMES}
          />
          {instances.length === 0 && <span className="text-soft">No visible instances.</span>}
        </p>
      ) : (
        <MemberQueryNote query={query} part={snapshot.rings.instances} topic="instances" />
      )}
    </Panel>
  );
}
