import { useMemo, useState } from 'react';
import { MemberLink } from '../../../core/components/MemberLink.tsx';
import { Button } from '../../../ui/Button.tsx';
import { LongText } from '../../../ui/LongText.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import type { Difference } from './difference.ts';
import { type DifferenceGroup, groupByMember } from './groups.ts';

/** Lists state differences and significant metric changes in separate panels. */
export function Differences({ differences }: { differences: readonly Difference[] }) {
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
        title="Differences"
        groups={facts}
        emptyMessage="No differences. Significant changes in load, memory and storage are listed separately below."
      />
      <GroupsPanel
        title="Metric changes"
        groups={metrics}
        emptyMessage="No significant changes in load, memory, storage or instances."
      />
    </>
  );
}

/** Additional groups are hidden until the user expands the list. */
const INITIAL_GROUPS = 100;

type GroupsPanelProps = { title: string; groups: readonly DifferenceGroup[]; emptyMessage: string };

function GroupsPanel({ title, groups, emptyMessage }: GroupsPanelProps) {
  const [all, setAll] = useState(false);
  const visible = all ? groups : groups.slice(0, INITIAL_GROUPS);
  const count = groups.reduce((sum, group) => sum + group.differences.length, 0);
  return (
    <Panel title={title} {...(count > 0 && { count: String(count) })}>
      {count === 0 ? (
        <p className="px-5 py-4 text-soft">{emptyMessage}</p>
      ) : (
        <table className="block w-full text-left">
          <thead className="sr-only">
            <tr>
              <th scope="col">Field</th>
              <th scope="col">Before</th>
              <th scope="col">After</th>
            </tr>
          </thead>
          {visible.map((group) => (
            <GroupRows key={group.member ?? ''} group={group} />
          ))}
        </table>
      )}
      {visible.length < groups.length && (
        <Button look="link" onClick={() => setAll(true)} className="border-t border-line px-5 py-2 text-left">
          Show {groups.length - visible.length} more members
        </Button>
      )}
    </Panel>
  );
}

const ROW =
  'grid grid-cols-2 gap-x-5 gap-y-0.5 px-5 py-1.5 md:grid-cols-[minmax(12rem,0.7fr)_minmax(0,1fr)_minmax(0,1fr)]';

function GroupRows({ group: { member, differences } }: { group: DifferenceGroup }) {
  return (
    <tbody className="block border-t border-line py-1.5 first-of-type:border-t-0">
      <tr className="block px-5 py-1">
        <th scope="rowgroup" colSpan={3} className="block font-semibold">
          {member === null ? 'Cluster' : <MemberLink name={member} />}
        </th>
      </tr>
      {differences.map(({ path, label, before, after }) => (
        <tr key={path.join('\n')} className={ROW}>
          <th scope="row" className="min-w-0 font-normal text-soft max-md:col-span-2 max-md:text-sm">
            <UntrustedText text={label} />
          </th>
          <td className="min-w-0">
            <Value text={before} of={`${label}, before`} />
          </td>
          <td className="min-w-0">
            <span aria-hidden="true" className="mr-2 text-faint">
              →
            </span>
            <Value text={after} of={`${label}, after`} />
          </td>
        </tr>
      ))}
    </tbody>
  );
}

const Value = ({ text, of }: { text: string | null; of: string }) =>
  text === null || text === '' ? (
    <span className="text-faint">{text === null ? 'none' : 'empty'}</span>
  ) : (
    <LongText text={text} label={of} />
  );
