import { useLocation } from 'react-router';
import { totalInstances } from '~domain/instances/instance.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import { RangeLinks } from '#web/core/components/charts/RangeLinks.tsx';
import { ParamLinks } from '#web/core/components/ParamLinks.tsx';
import { CHART_TIME, MEMBER_RANGE, RANGE_CHOICES, chosenRange } from '#web/core/url/chart-range.ts';
import { useChartLink } from '#web/core/url/chart-window.ts';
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

const hasCharts = (tab: MemberTab): boolean => tab === 'usage' || tab === 'storage';

/** A preset may not reach back to the selected time, which would then be invisible until another tab opens at it. */
const PRESET_RANGE: typeof MEMBER_RANGE = {
  ...MEMBER_RANGE,
  write: (range) => ({ ...MEMBER_RANGE.write(range), ...CHART_TIME.write(null) }),
};

const RANGE_CLASS = 'top-0.5 right-0 self-end';

export function MemberTabs() {
  const { cluster, member, view, nowMs } = useMember();
  const paths = usePaths();
  const [{ pathname, search }, withRange] = [useLocation(), useChartLink()];
  const current = memberTabOf(pathname);
  const { instances } = member.vitals;
  return (
    <div className="relative flex flex-col gap-3">
      <Tabs label={`About this ${termsOf(isStandalone(view.snapshot)).member}`}>
        {MEMBER_TABS.map((tab) => (
          <Tab
            key={tab}
            to={
              hasCharts(tab)
                ? withRange(paths.member(cluster, member.server_name, tab))
                : paths.member(cluster, member.server_name, tab, chosenRange(search))
            }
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
      {hasCharts(current) && <RangeLinks nowMs={nowMs} className={`${RANGE_CLASS} xl:absolute`} />}
      {current === 'overview' && (
        <ParamLinks
          label="Time range"
          param={PRESET_RANGE}
          choices={RANGE_CHOICES}
          className={`${RANGE_CLASS} md:absolute`}
        />
      )}
    </div>
  );
}
