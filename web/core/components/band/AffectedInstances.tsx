import { MAX_INSTANCE_NAMES, isListedByProject } from '~domain/account/instance-groups.ts';
import { type AffectedList, affectedLists } from '~domain/briefing/affected-instances.ts';
import { totalOf } from '~domain/instances/instance-lists.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { InstanceGroup } from '~wire/account.ts';
import { formatList } from '#web/core/url/lists.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { InstanceLink } from '../instances/InstanceLink.tsx';
import { StatusShape } from '../StatusShape.tsx';

const MAX_PROJECTS = 10;
const ENTRY = 'flex max-w-full items-center gap-1.5';

type AffectedInstancesProps = {
  cluster: string;
  /** The key of the briefing item that the groups are from. */
  problem: string;
  groups: readonly InstanceGroup[];
  member: string | undefined;
};

/** Names the instances that a problem affects, or counts them by project if they are too many. */
export function AffectedInstances({ cluster, problem, groups, member }: AffectedInstancesProps) {
  const paths = usePaths();
  const all = affectedLists(groups.filter((each) => member === undefined || each.member === member));
  // A member's page lists its own instances below the band, but has room for only a few.
  const lists = all.filter(
    (list) =>
      member === undefined || list.state === 'moved' || list.state === 'dependent' || isListedByProject(list),
  );
  if (lists.length === 0) return null;
  return (
    <dl className="grid gap-x-6 gap-y-1 leading-6 sm:grid-cols-[auto_minmax(0,1fr)]">
      {lists.map((list) => (
        <div key={list.state} className="contents">
          <dt className="text-faint">{list.label}</dt>
          <Entries
            list={list}
            pathOf={(projects, skip) =>
              paths.affectedInstances(cluster, {
                affected: list.state,
                problem,
                project: formatList(projects),
                member,
                skip,
              })
            }
          />
        </div>
      ))}
    </dl>
  );
}

type EntriesProps = { list: AffectedList; pathOf: (projects: readonly string[], skip?: number) => string };

function Entries({ list, pathOf }: EntriesProps) {
  const { shape, total } = list;
  const isByProject = isListedByProject(list);
  const projects = isByProject ? list.projects.slice(0, MAX_PROJECTS) : [];
  const instances = isByProject ? [] : list.instances.slice(0, MAX_INSTANCE_NAMES);
  const more = total - instances.length - totalOf(projects);
  const smaller = isByProject ? list.projects.slice(MAX_PROJECTS) : [];
  const className = `one-line ${shape === 'online' ? '' : 'font-semibold'}`;
  return (
    <dd className="flex min-w-0 flex-wrap gap-x-5">
      {projects.map(({ project, count }) => (
        <span key={project} className={ENTRY}>
          <StatusShape shape={shape} className="size-3" />
          <TextLink to={pathOf([project])} look="name" className={className}>
            <UntrustedText prefix={`${formatCount(count)} in `} text={project} />
          </TextLink>
        </span>
      ))}
      {instances.map((each) => (
        <span key={qualifiedName(each)} className={ENTRY}>
          <StatusShape shape={shape} className="size-3" />
          <InstanceLink instance={each} label={qualifiedName(each)} className={className} />
          {each.to !== undefined && (
            <span className="one-line text-faint">
              <UntrustedText prefix="on " text={each.to} />
            </span>
          )}
        </span>
      ))}
      {more > 0 && (
        <TextLink
          to={pathOf(
            totalOf(smaller) === more ? smaller.map(({ project }) => project) : [],
            instances.length || undefined,
          )}
          aria-label={`+${formatCount(more)} more`}
          className="min-w-6"
        >
          +{formatCount(more)}
        </TextLink>
      )}
    </dd>
  );
}
