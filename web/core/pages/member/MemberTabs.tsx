import { useLocation } from 'react-router';
import { totalInstances } from '~domain/instances/instance.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import { ParamLinks } from '#web/core/components/ParamLinks.tsx';
import { MEMBER_RANGE, RANGE_CHOICES, chosenRange } from '#web/core/url/chart-range.ts';
import { type MemberTab, MEMBER_TABS, memberTabOf, usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Tab, Tabs } from '#web/ui/Tabs.tsx';
import { useMember } from './member-context.tsx';

const LABELS: Readonly<Record<MemberTab, string>> = {
  overview: 'Overview',
  usage: 'Usage',
  hardware: 'Hardware',
  instances: 'Instances',
  storage: 'Storage',
  events: 'Events',
  raw: 'Raw',
};

const TABS_WITH_RANGE: ReadonlySet<MemberTab> = new Set(['overview', 'usage', 'storage']);

export function MemberTabs() {
  const { cluster, member, view } = useMember();
  const paths = usePaths();
  const { pathname, search } = useLocation();
  const current = memberTabOf(pathname);
  const { instances } = member.vitals;
  return (
    <div className="relative flex flex-col gap-3">
      <Tabs label={`About this ${termsOf(isStandalone(view.snapshot)).member}`}>
        {MEMBER_TABS.map((tab) => (
          <Tab
            key={tab}
            to={paths.member(cluster, member.server_name, tab, chosenRange(search))}
            isCurrent={tab === current}
            count={
              tab === 'instances' && instances !== null ? formatCount(totalInstances(instances)) : undefined
            }
          >
            {LABELS[tab]}
            {tab === 'hardware' && <span className="max-sm:sr-only"> and server</span>}
          </Tab>
        ))}
      </Tabs>
      {TABS_WITH_RANGE.has(current) && (
        <ParamLinks
          label="Time range"
          param={MEMBER_RANGE}
          choices={RANGE_CHOICES}
          className="top-0.5 right-0 self-end md:absolute"
        />
      )}
    </div>
  );
}
