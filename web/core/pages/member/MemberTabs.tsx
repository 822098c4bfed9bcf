import { useLocation } from 'react-router';
import { totalInstances } from '~domain/instances/instance.ts';
import { formatCount } from '../../../lib/text/units.ts';
import { Tab, Tabs } from '../../../ui/Tabs.tsx';
import { type MemberTab, MEMBER_TABS, memberTabOf, usePaths } from '../../url/paths.ts';
import { useMember } from './member-context.tsx';

const LABELS: Readonly<Record<MemberTab, string>> = {
  overview: 'Overview',
  hardware: 'Hardware',
  instances: 'Instances',
  storage: 'Storage',
  events: 'Events',
  raw: 'Raw',
};

export function MemberTabs() {
  const { cluster, member } = useMember();
  const paths = usePaths();
  const current = memberTabOf(useLocation().pathname);
  const { instances } = member.vitals;
  return (
    <Tabs label="About this member">
      {MEMBER_TABS.map((tab) => (
        <Tab
          key={tab}
          to={paths.member(cluster, member.server_name, tab)}
          isCurrent={tab === current}
          count={
            tab === 'instances' && instances !== null ? formatCount(totalInstances(instances)) : undefined
          }
        >
          {LABELS[tab]}
        </Tab>
      ))}
    </Tabs>
  );
}
