import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { instanceId } from '~domain/instances/instance.ts';
import type { Instance } from '~wire/instance.ts';
import { clusterInstancesQuery } from '../../../core/api/member-queries.ts';
import { InstanceShape } from '../../../core/components/instances/InstanceStatus.tsx';
import { useZone } from '../../../core/url/display.tsx';
import type { PagePaths } from '../../../core/url/paths.ts';
import { formatCount } from '../../../lib/text/units.ts';
import { formatFull } from '../../../lib/time/instant.ts';
import { Button } from '../../../ui/Button.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import {
  CHANGE_KINDS,
  type InstanceChange,
  type InstanceChangeKind,
  type InstanceComparison,
  compareInstanceLists,
} from './compare-instances.ts';
import { ComparisonGroup, ComparisonRow, ComparisonTable, NameLink } from './ComparisonTable.tsx';
import type { ComparedSides } from './useSide.ts';

const TITLES: Readonly<Record<InstanceChangeKind, string>> = {
  stopped: 'Stopped or down',
  disappeared: 'Disappeared',
  status: 'Changed status',
  moved: 'Moved',
  restarted: 'Restarted',
  started: 'Started',
  appeared: 'Appeared',
  renamed: 'Renamed',
};

/** Names the instances that differ, grouped by what happened to them. */
export function InstanceChanges(sides: ComparedSides) {
  const { cluster, before, after } = sides;
  const earlier = useQuery(clusterInstancesQuery(cluster, before.at));
  const later = useQuery(clusterInstancesQuery(cluster, after.at));
  const comparison = useMemo(
    () =>
      earlier.data &&
      later.data &&
      compareInstanceLists({ ...before.view, list: earlier.data }, { ...after.view, list: later.data }),
    [before.view, after.view, earlier.data, later.data],
  );
  const error = earlier.error ?? later.error;
  const changes = comparison === undefined || comparison.state === 'unreadable' ? [] : comparison.changes;
  const note = error === null ? noteOf(comparison) : `Could not load the instances: ${error.message}`;
  const groups = Map.groupBy(changes, ({ kind }) => kind);
  return (
    <Panel title="Instance changes" {...(changes.length > 0 && { count: formatCount(changes.length) })}>
      {note !== null && <p className="px-5 py-4 text-soft">{note}</p>}
      {changes.length > 0 && (
        <ComparisonTable subject="Instance">
          {CHANGE_KINDS.map((kind) => {
            const group = groups.get(kind);
            return group && <ChangeGroup key={kind} {...sides} title={TITLES[kind]} changes={group} />;
          })}
        </ComparisonTable>
      )}
    </Panel>
  );
}

const TIMES = { before: 'the earlier time', after: 'the later time', both: 'either time' } as const;

function noteOf(comparison: InstanceComparison | undefined): string | null {
  if (comparison === undefined) return 'Loading…';
  if (comparison.state === 'unreadable')
    return `Instances cannot be compared, because Rollcall could not read their list at ${TIMES[comparison.side]}.`;
  if (comparison.state === 'partial')
    return 'Some changes may be missing, because a list was incomplete or Rollcall’s permissions changed.';
  return comparison.changes.length === 0 ? 'No changes in status or location.' : null;
}

/** Each group is cut short, so that the moves of an evacuation do not hide one stop. */
const INITIAL_ROWS = 8;
const MORE_ROWS = 200;

type ChangeGroupProps = ComparedSides & { title: string; changes: readonly InstanceChange[] };

function ChangeGroup({ cluster, before, after, title, changes }: ChangeGroupProps) {
  const [limit, setLimit] = useState(INITIAL_ROWS);
  const more = Math.min(MORE_ROWS, changes.length - limit);
  return (
    <ComparisonGroup
      title={
        <>
          {title} <span className="ml-1 font-normal text-faint">{formatCount(changes.length)}</span>
        </>
      }
    >
      {changes.slice(0, limit).map((change) => {
        const { latest } = change;
        const { paths } = change.after === null ? before : after;
        return (
          <ComparisonRow
            key={instanceId(latest)}
            label={
              <NameLink
                name={qualifiedName(latest)}
                to={paths.instance(cluster, latest.project, latest.name)}
              />
            }
            before={
              <Reading cluster={cluster} change={change} instance={change.before} paths={before.paths} />
            }
            after={<Reading cluster={cluster} change={change} instance={change.after} paths={after.paths} />}
          />
        );
      })}
      {changes.length > INITIAL_ROWS && (
        <tr className="block px-5 py-1.5">
          <td colSpan={3} className="block">
            <Button look="small" onClick={() => setLimit(more > 0 ? limit + MORE_ROWS : INITIAL_ROWS)}>
              {more > 0 ? `Show ${more} more` : 'Show fewer'}
            </Button>
          </td>
        </tr>
      )}
    </ComparisonGroup>
  );
}

type ReadingProps = { cluster: string; change: InstanceChange; instance: Instance | null; paths: PagePaths };

/** An instance at one of the two times. */
function Reading({ cluster, change, instance, paths }: ReadingProps) {
  const zone = useZone();
  if (instance === null) return <span className="text-faint">not listed</span>;
  const { project, name, status, location, lastUsedAtMs } = instance;
  if (change.kind === 'restarted' && lastUsedAtMs !== null)
    return `Started ${formatFull(lastUsedAtMs, zone)}`;
  return (
    <>
      <InstanceShape status={status} className="mr-1.5 inline size-3 align-[-0.06em]" />
      <UntrustedText text={status} /> on{' '}
      <NameLink name={location} to={paths.member(cluster, location, 'instances')} />
      {instanceId(instance) !== instanceId(change.latest) && (
        <>
          {' '}
          as <NameLink name={qualifiedName(instance)} to={paths.instance(cluster, project, name)} />
        </>
      )}
    </>
  );
}
