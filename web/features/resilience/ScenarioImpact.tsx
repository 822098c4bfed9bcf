import { useQuery } from '@tanstack/react-query';
import { memo } from 'react';
import { useParams } from 'react-router';
import { nameList } from '~domain/problems/phrases.ts';
import type { FailureScenario, InstanceImpact } from '~features/resilience/wire/resilience.ts';
import { InstanceLink } from '#web/core/components/instances/InstanceLink.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { LongTable } from '#web/ui/LongTable.tsx';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { scenarioQuery } from './api/resilience.ts';
import { Pending } from './Pending.tsx';

const MAX_TARGET_NAMES = 4;

/** Worst first. */
const OUTCOMES = {
  'stays-down': { label: 'Stays down', shape: 'offline' },
  unknown: { label: 'Unknown', shape: 'unknown' },
  restarts: { label: 'Restarts', shape: 'online' },
} as const;

const COLUMNS = ['name', 'project', 'member', 'outcome', 'reason'] as const;
const SINGLE_MEMBER_COLUMNS = COLUMNS.filter((name) => name !== 'member');

export const INSTANCE_NAME_COLUMNS = {
  name: {
    label: 'Instance',
    track: 'minmax(7rem,1fr)',
    narrow: 'max-md:col-span-3',
    nameOf: ({ name }) => name,
    cell: (impact) => <InstanceLink instance={impact} label={impact.name} />,
  },
  project: {
    label: 'Project',
    track: 'minmax(5rem,0.6fr)',
    narrow: 'max-md:order-1 max-md:col-span-3 max-md:text-sm',
    nameOf: ({ project }) => project,
    cell: ({ project }) => <UntrustedText text={project} className="text-soft" />,
  },
  member: {
    label: 'Member',
    track: 'minmax(5rem,0.6fr)',
    narrow: 'max-md:order-1 max-md:col-span-3 max-md:text-sm',
    nameOf: ({ member }) => member,
    cell: ({ member }) => <UntrustedText text={member} className="text-soft" />,
  },
} satisfies Record<string, TableColumn<Pick<InstanceImpact, 'name' | 'project' | 'member'>>>;

const COLUMN_DEFS: Readonly<Record<(typeof COLUMNS)[number], TableColumn<InstanceImpact>>> = {
  ...INSTANCE_NAME_COLUMNS,
  outcome: {
    label: 'Outcome',
    track: '6.5rem',
    narrow: 'max-md:col-span-3',
    cell: ({ outcome }) => (
      <span className="flex items-center gap-1.5">
        <StatusShape shape={OUTCOMES[outcome].shape} className="size-3" />
        {OUTCOMES[outcome].label}
      </span>
    ),
  },
  reason: {
    label: 'Reason',
    track: 'minmax(14rem,3.5fr)',
    narrow: 'max-md:order-2 max-md:col-span-6 max-md:text-sm',
    cell: ({ reason, targets }) => (
      <span className="whitespace-normal text-soft">
        <UntrustedText text={reason} full />
        <UntrustedText prefix=" " text={describeTargets(targets)} />
      </span>
    ),
  },
};

function describeTargets(targets: readonly string[]): string | null {
  if (targets.length === 0) return null;
  const names = nameList(targets, { max: MAX_TARGET_NAMES });
  return `${targets.length === 1 ? 'Target' : 'Possible targets'}: ${names}.`;
}

const describeQuorum = ({ state, voters, remaining, needed }: FailureScenario['quorum']): string =>
  `Voters left: ${state === 'unknown' ? 'at least ' : ''}${remaining} of ${voters}. Quorum needs ${needed}.`;

const rankOf = ({ outcome }: InstanceImpact): number => Object.keys(OUTCOMES).indexOf(outcome);
const keyOf = ({ project, name }: InstanceImpact): string => `${project}/${name}`;
const estimateHeightPx = (_: InstanceImpact, stacked: boolean): number => (stacked ? 96 : 35);

/** Lists the affected instances, once for each possible healing setting. */
export const ScenarioImpact = memo(function ScenarioImpact({ members }: { members: readonly string[] }) {
  const { cluster = '' } = useParams();
  const query = useQuery(scenarioQuery(cluster, members, useAt()));
  if (query.data === undefined || query.isError) return <Pending query={query} subject="the instances" />;
  const { quorum, outcomes } = query.data;
  return (
    <div className="mx-3 mt-1 mb-3 divide-y divide-line overflow-hidden rounded-sm border border-line bg-surface">
      <p className="px-5 py-2 text-sm text-soft">
        {members.length > 1 && (
          <>
            Members: <UntrustedText text={members.join(', ')} />.{' '}
          </>
        )}
        {quorum.voters > 0 && describeQuorum(quorum)}
        {quorum.state === 'lost' &&
          outcomes[0]?.leaderCrash !== undefined &&
          ' This assumes that healing crashes the leader.'}
        {outcomes.length === 0 && ' The effect on instances is unknown.'}
        {outcomes[0]?.instances.length === 0 && ' No running instance is affected.'}
      </p>
      {outcomes.map(({ healing, summary, instances }) => {
        const condition = healing ? 'If healing is on' : 'If healing is off';
        const suffix = outcomes.length > 1 ? `, ${condition.toLowerCase()}` : '';
        return (
          instances.length > 0 && (
            <div key={condition}>
              {outcomes.length > 1 && (
                <h3 className="px-5 py-2">
                  <strong className="font-semibold">{condition}:</strong>{' '}
                  <UntrustedText text={summary} full />
                </h3>
              )}
              <LongTable
                label={`Instances of ${members.join(', ')}${suffix}`}
                rows={instances.toSorted((a, b) => rankOf(a) - rankOf(b))}
                keyOf={keyOf}
                columns={members.length > 1 ? COLUMNS : SINGLE_MEMBER_COLUMNS}
                columnDefs={COLUMN_DEFS}
                head="name"
                estimateHeightPx={estimateHeightPx}
                className="max-h-112!"
              />
            </div>
          )
        );
      })}
    </div>
  );
});
