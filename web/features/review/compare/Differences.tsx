import { useMemo, useState } from 'react';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import { useZone } from '#web/core/url/display.tsx';
import { Button } from '#web/ui/Button.tsx';
import { LongText } from '#web/ui/LongText.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { compare, describeUnchangedMetrics } from './compare.ts';
import { ComparisonGroup, ComparisonRow, ComparisonTable, NameLink } from './ComparisonTable.tsx';
import { type DifferenceGroup, groupByMember } from './groups.ts';
import type { ComparedSides } from './useSide.ts';

/** Lists state differences and significant metric changes in separate panels. */
export function Differences(sides: ComparedSides) {
  const { before, after } = sides;
  const zone = useZone();
  const differences = useMemo(() => compare(before.view, after.view, zone), [before.view, after.view, zone]);
  const facts = useMemo(
    () => groupByMember(differences.filter(({ kind }) => kind === 'fact')),
    [differences],
  );
  const metrics = useMemo(
    () => groupByMember(differences.filter(({ kind }) => kind === 'number')),
    [differences],
  );
  return (
    <>
      <GroupsPanel
        sides={sides}
        title="Differences"
        groups={facts}
        emptyMessage={
          isStandalone(after.view.snapshot)
            ? 'No differences in the server.'
            : 'No differences in the cluster or its members.'
        }
      />
      <GroupsPanel
        sides={sides}
        title="Metric changes"
        groups={metrics}
        emptyMessage={describeUnchangedMetrics(before.view.snapshot, after.view.snapshot)}
      />
    </>
  );
}

/** Additional groups are hidden until the user expands the list. */
const INITIAL_GROUPS = 100;

type GroupsPanelProps = {
  sides: ComparedSides;
  title: string;
  groups: readonly DifferenceGroup[];
  emptyMessage: string;
};

function GroupsPanel({ sides, title, groups, emptyMessage }: GroupsPanelProps) {
  const [all, setAll] = useState(false);
  const visible = all ? groups : groups.slice(0, INITIAL_GROUPS);
  const count = groups.reduce((sum, group) => sum + group.differences.length, 0);
  return (
    <Panel title={title} {...(count > 0 && { count: String(count) })}>
      {count === 0 ? (
        <p className="px-5 py-4 text-soft">{emptyMessage}</p>
      ) : (
        <ComparisonTable subject="Field">
          {visible.map((group) => (
            <GroupRows key={group.member ?? ''} {...sides} group={group} />
          ))}
        </ComparisonTable>
      )}
      {visible.length < groups.length && (
        <Button look="link" onClick={() => setAll(true)} className="border-t border-line px-5 py-2 text-left">
          Show {groups.length - visible.length} more members
        </Button>
      )}
    </Panel>
  );
}

function GroupRows({
  cluster,
  group: { member, differences },
  ...sides
}: ComparedSides & { group: DifferenceGroup }) {
  const { Cluster } = termsOf(isStandalone(sides.after.view.snapshot));
  const hasLeft = !sides.after.view.snapshot.members.some(({ server_name }) => server_name === member);
  const { paths } = hasLeft ? sides.before : sides.after;
  return (
    <ComparisonGroup
      title={member === null ? Cluster : <NameLink name={member} to={paths.member(cluster, member)} />}
    >
      {differences.map(({ path, label, before, after }) => (
        <ComparisonRow
          key={path.join('\n')}
          label={<UntrustedText text={label} className="max-md:text-sm" />}
          before={<Value text={before} of={`${label}, before`} />}
          after={<Value text={after} of={`${label}, after`} />}
        />
      ))}
    </ComparisonGroup>
  );
}

const Value = ({ text, of }: { text: string | null; of: string }) =>
  text === null || text === '' ? (
    <span className="text-faint">{text === null ? 'none' : 'empty'}</span>
  ) : (
    <LongText text={text} label={of} />
  );
