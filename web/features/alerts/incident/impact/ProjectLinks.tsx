import { useSearchParams } from 'react-router';
import { isListedByProject } from '~domain/account/instance-groups.ts';
import { oneEach, sumByProject } from '~domain/instances/instance-lists.ts';
import type { ReviewLane } from '~wire/review.ts';
import { type Param, withParam } from '#web/core/url/param.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** Limits the lanes of instances to one project. It is empty for all. */
export const PROJECT: Param<string> = {
  read: (params) => params.get('project') ?? '',
  write: (project) => ({ project }),
};

/** Returns the project of an affected instance, and null for any other lane. */
const projectOf = ({ subject: { kind, project = 'default' }, bars }: ReviewLane): string | null =>
  kind === 'instance' && bars.length > 0 ? project : null;

export const lanesOfProject = <Lane extends ReviewLane>(lanes: readonly Lane[], project: string): Lane[] =>
  lanes.filter((lane) => lane.subject.kind !== 'instance' || projectOf(lane) === project);

/** Counts the affected instances by project if they are too many to name. Each count opens its lanes. */
export function ProjectLinks({ lanes }: { lanes: readonly ReviewLane[] }) {
  const [params] = useSearchParams();
  const selected = PROJECT.read(params);
  const affected = lanes.map(projectOf).flatMap((project) => (project === null ? [] : { project }));
  const projects = sumByProject(oneEach(affected));
  if (selected === '' && !isListedByProject({ total: affected.length, projects })) return null;
  const linkTo = (project: string): { search: string } => ({
    search: String(withParam(params, PROJECT, project)),
  });
  return (
    <nav aria-label="Affected instances by project" className="flex flex-wrap gap-x-5 px-5 pt-2 leading-6">
      {projects.map(({ project, count }) => (
        <TextLink
          key={project}
          to={linkTo(project)}
          preventScrollReset
          aria-current={project === selected || undefined}
          className="one-line aria-[current]:font-semibold aria-[current]:underline"
        >
          <UntrustedText prefix={`${formatCount(count)} in `} text={project} />
        </TextLink>
      ))}
      {selected !== '' && (
        <TextLink to={linkTo('')} preventScrollReset>
          All projects
        </TextLink>
      )}
    </nav>
  );
}
