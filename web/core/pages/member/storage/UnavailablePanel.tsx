import { qualifiedName } from '~domain/instances/instance-name.ts';
import { RESOURCE_LABELS, currentUnavailable, resourceKey } from '~domain/resources/unavailable.ts';
import type { UnavailableResource } from '~wire/unavailable.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useMember } from '../member-context.tsx';

export function UnavailablePanel() {
  const { member, view, nowMs } = useMember();
  if (member.unavailable === undefined) return null;
  const isReachable = currentUnavailable(member, view.snapshot, nowMs).length > 0;
  return (
    <Panel title="Unavailable pools and networks" count={formatCount(member.unavailable.length)}>
      <ul>
        {member.unavailable.map((resource) => (
          <li key={resourceKey(resource)} className="border-t border-line px-5 py-3 first:border-t-0">
            <h3 className="flex items-center gap-2 font-semibold">
              <StatusShape shape="attention" className="size-3 shrink-0" />
              <UntrustedText text={`${RESOURCE_LABELS[resource.kind]} ${qualifiedName(resource)}`} />
            </h3>
            <p className="text-soft">
              Unavailable since {resource.since.witnessed ? '' : 'at least '}
              <Timestamp atMs={resource.since.atMs} nowMs={nowMs} />
              {isReachable && !resource.stale ? '.' : ' when last checked. Its current state is unknown.'}
            </p>
            <Dependents instances={resource.instances} />
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function Dependents({ instances }: Pick<UnavailableResource, 'instances'>) {
  const { cluster } = useMember();
  const paths = usePaths();
  if (instances === null)
    return <p className="text-soft">Rollcall cannot see which instances depend on it.</p>;
  if (instances.count === 0) return <p className="text-soft">No monitored instance depends on it.</p>;
  const unlisted = instances.count - instances.names.length;
  return (
    <p className="flex flex-wrap gap-x-3">
      <span className="text-soft">Dependent instances:</span>
      {instances.names.map((instance) => (
        <TextLink key={qualifiedName(instance)} to={paths.instance(cluster, instance.project, instance.name)}>
          <UntrustedText text={qualifiedName(instance)} />
        </TextLink>
      ))}
      {unlisted > 0 && <span className="text-soft">and {formatCount(unlisted)} more</span>}
    </p>
  );
}
