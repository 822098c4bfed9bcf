import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { describeEdit } from '~domain/edits/differences.ts';
import { isEdit } from '~domain/edits/edit-events.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { instanceId } from '~domain/instances/instance.ts';
import type { Instance } from '~wire/instance.ts';
import { instanceEditsQuery } from '#web/core/api/history-queries.ts';
import { useValueAfterLoad } from '#web/core/api/loading.ts';
import { clusterInstancesQuery } from '#web/core/api/member-queries.ts';
import { InstanceShape } from '#web/core/components/instances/InstanceStatus.tsx';
import { useZone } from '#web/core/url/display.tsx';
import type { PagePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { formatFull } from '#web/lib/time/instant.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import {
  CHANGE_KINDS,
  type InstanceChange,
  type InstanceChangeKind,
  type InstanceComparison,
  type InstanceEdit,
  compareInstanceLists,
  timeOf,
} from './compare-instances.ts';
import { ComparisonRow, ComparisonTable, NameLink, ComparisonNote } from './ComparisonTable.tsx';
import { ExpandableGroup } from './ExpandableGroup.tsx';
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
  'short-lived': 'Appeared or disappeared, and less than an hour old',
};

/** Names the instances that differ, grouped by what happened to them. */
export function InstanceChanges(sides: ComparedSides) {
  const { cluster, before, after } = sides;
  const lastEditId = useValueAfterLoad(
    after.view.events?.find((event) => isEdit(event) && event.edit !== undefined)?.id ?? null,
  );
  const earlier = useQuery(clusterInstancesQuery(cluster, before.at));
  const later = useQuery(clusterInstancesQuery(cluster, after.at));
  const events = useQuery(
    instanceEditsQuery(
      cluster,
      timeOf(before.view),
      after.at === 'live' ? null : timeOf(after.view),
      lastEditId,
    ),
  );
  const comparison = useMemo(
    () =>
      earlier.data &&
      later.data &&
      compareInstanceLists(
        { ...before.view, list: earlier.data },
        { ...after.view, list: later.data },
        events.data?.items.toReversed(),
      ),
    [before.view, after.view, earlier.data, later.data, events.data],
  );
  const error = earlier.error ?? later.error ?? events.error;
  const { changes = [], edits = [] } = comparison?.state === 'unreadable' ? {} : (comparison ?? {});
  const count = changes.length + edits.length;
  const note = error === null ? noteOf(comparison) : `Could not load the instances: ${error.message}`;
  const groups = Map.groupBy(changes, ({ kind }) => kind);
  return (
    <Panel title="Instance changes" {...(count > 0 && { count: formatCount(count) })}>
      {note !== null && <p className="px-5 py-4 text-soft">{note}</p>}
      {typeof events.data?.cutAtMs === 'number' && (
        <p className="px-5 py-4 text-soft">
          The range has too many edits, so the older ones show only their limits.
        </p>
      )}
      {count > 0 && (
        <ComparisonTable subject="Instance">
          {edits.length > 0 && <EditGroup {...sides} edits={edits} />}
          {CHANGE_KINDS.map((kind) => {
            const group = groups.get(kind);
            return group && <ChangeGroup key={kind} {...sides} kind={kind} changes={group} />;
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
  return comparison.changes.length + comparison.edits.length === 0
    ? 'No changes in status, location or limits, and no recorded edits.'
    : null;
}

function EditGroup({ cluster, after, edits }: ComparedSides & { edits: readonly InstanceEdit[] }) {
  return (
    <ExpandableGroup title="Edited" items={edits}>
      {({ instance, differences }) => (
        <ComparisonNote
          key={instanceId(instance)}
          label={
            <NameLink
              name={qualifiedName(instance)}
              to={after.paths.instance(cluster, instance.project, instance.name)}
            />
          }
        >
          <UntrustedText text={describeEdit({ differences })} full />
        </ComparisonNote>
      )}
    </ExpandableGroup>
  );
}

type ChangeGroupProps = ComparedSides & { kind: InstanceChangeKind; changes: readonly InstanceChange[] };

function ChangeGroup({ cluster, before, after, kind, changes }: ChangeGroupProps) {
  return (
    <ExpandableGroup title={TITLES[kind]} items={changes} isCollapsed={kind === 'short-lived'}>
      {(change) => {
        const { latest } = change;
        const { paths } = change.after === null ? before : after;
        return (
          <ComparisonRow
            key={`${instanceId(latest)} ${change.after === null}`}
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
      }}
    </ExpandableGroup>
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
