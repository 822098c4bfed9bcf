import type { ReactNode } from 'react';
import { useInvocation } from '#web/core/api/installation.ts';
import { type NavItem, type NavItemName, useNavItems } from '#web/core/components/frame/useNavItems.ts';
import { ShortcutList } from '#web/core/components/keyboard/ShortcutList.tsx';
import { useCluster } from '#web/core/components/useCluster.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { ManualIndex } from './components/ManualIndex.tsx';

const PAGE_DESCRIPTIONS: Readonly<Partial<Record<NavItemName, string>>> = {
  overview: 'Current health of the cluster and all its members.',
  instances: 'Which instance runs on which member.',
  usage: 'Which instances used the CPU, memory, network and disks, now or at a past time.',
  activity: 'Who did what, and what failed.',
  timeline:
    'Outages, changes, events and notes over time, with a summary, availability and incident report export.',
  resilience: 'What the failure of a member would cost, and memory capacity.',
  maintenance: 'Evacuate and restore members one at a time, for example to reboot their hosts.',
  wall: 'Full-screen cluster status for a wall display.',
  incidents: 'Open and past incidents of all clusters, silences, alert channels and browser notifications.',
  add: 'Connect Rollcall to another cluster.',
  settings: 'Cluster, access and history configuration, detected problems, and the audit log.',
  help: 'This page.',
};

export function HelpPage() {
  const rollcall = useInvocation();
  usePageTitle('Help');
  const paths = usePaths();
  const cluster = useCluster();
  const { clusterItems, globalItems } = useNavItems();
  const item = ({ name, label, to }: NavItem) => (
    <Item key={name} to={to} word={label}>
      {PAGE_DESCRIPTIONS[name]}
    </Item>
  );
  return (
    <main className="mx-auto flex w-full max-w-[64rem] flex-col gap-5 px-3 py-5 md:px-6 md:py-7">
      <h1 className="text-verdict font-medium">Help</h1>
      <Panel title="Manual">
        <ManualIndex />
      </Panel>
      <Panel title="Pages">
        <dl className="grid gap-x-6 gap-y-2.5 px-5 py-4 sm:grid-cols-[12rem_minmax(0,1fr)]">
          {clusterItems.map(item)}
          {cluster !== undefined && (
            <Item to={paths.compare(cluster)} word="Compare">
              Differences in the cluster between two points in time.
            </Item>
          )}
          <Item to={paths.home} word="Clusters">
            All clusters, sorted by severity. The menu there links to their combined timeline.
          </Item>
          <Item to={paths.wallHelp} word="Set up a wall display">
            Configure a wall display and copy its link.
          </Item>
          {globalItems.map(item)}
        </dl>
      </Panel>
      <Panel title="Tips">
        <ul className="flex list-disc flex-col gap-2 py-4 pr-5 pl-10">
          <li>To view a page at an earlier time, click the clock in the header and enter the time.</li>
          <li>
            Each member has two states: its status in the cluster, and whether Rollcall can reach it. If they
            disagree, the overview explains the difference.
          </li>
          <li>Links include the filters, sort order and time, so others see the same view.</li>
          <li>
            <code className="font-mono text-sm wrap-anywhere">{`${rollcall} doctor`}</code> checks the
            connection to every member and reports problems. Run it on the Rollcall host.
          </li>
        </ul>
      </Panel>
      <Panel title="Keyboard shortcuts">
        <div className="px-5 pt-4">
          <ShortcutList />
        </div>
      </Panel>
    </main>
  );
}

function Item({ to, word, children }: { to: string; word: string; children: ReactNode }) {
  return (
    <>
      <dt>
        <TextLink to={to}>{word}</TextLink>
      </dt>
      <dd className="text-soft">{children}</dd>
    </>
  );
}
