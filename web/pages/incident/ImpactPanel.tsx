import { instanceLabel } from '~domain/instances/instance.ts';
import { effectLabel } from '~domain/summary/effects.ts';
import { counted } from '~domain/summary/phrases.ts';
import type { AffectedInstance } from '~wire/review.ts';
import { InstanceLink } from '../../components/InstanceLink.tsx';
import { MemberLink } from '../../components/MemberLink.tsx';
import { EmptyState } from '../../ui/EmptyState.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { DocLink } from '../../ui/DocLink.tsx';
import { Rows } from './Rows.tsx';
import type { LoadedReview } from './useReview.ts';

export function ImpactPanel({ cluster, review: { data, error } }: { cluster: string; review: LoadedReview }) {
  const instances = data?.instances ?? [];
  const groups = Map.groupBy(instances, ({ member, effect, outcome }) => `${outcome ?? effect} ${member}`);
  return (
    <Panel title="Impact" {...(instances.length > 0 && { count: counted(instances.length, 'instance') })}>
      {data === undefined && (
        <p className="px-5 py-4 text-soft">{error === null ? 'Loading …' : 'Not available.'}</p>
      )}
      {instances.length > 0 && (
        <Rows label="Affected instances" items={[...groups.values()]}>
          {(group) => <InstanceGroup cluster={cluster} instances={group} />}
        </Rows>
      )}
      {data?.instanceAccess === 'none' ? (
        <EmptyState
          title="Impact unknown"
          action={<DocLink page="enrollment#which-token">How to grant access</DocLink>}
        >
          Rollcall could not read the instances of this cluster.
        </EmptyState>
      ) : (
        data?.instances.length === 0 && <EmptyState title="No affected instances were observed" />
      )}
      {data?.instanceAccess === 'some-projects' && (
        <p className="mt-auto border-t border-line px-5 py-2 text-sm text-soft">
          Rollcall could see only the instances of some projects.
        </p>
      )}
    </Panel>
  );
}

/** The instances have the same member and effect. */
function InstanceGroup({ cluster, instances }: { cluster: string; instances: readonly AffectedInstance[] }) {
  const [first] = instances;
  if (first === undefined) return null;
  return (
    <>
      <p className="flex flex-wrap gap-x-4 gap-y-0.5">
        {instances.map((each) => (
          <InstanceLink
            key={`${each.project}/${each.name}`}
            cluster={cluster}
            instance={each}
            label={instanceLabel(each)}
            className="py-0.5 font-medium underline decoration-edge underline-offset-[0.18em]"
          />
        ))}
      </p>
      <p className="text-sm text-soft">
        {first.member !== null && (
          <>
            <MemberLink cluster={cluster} name={first.member} className="underline decoration-edge" />
            {' · '}
          </>
        )}
        {effectLabel(first)}
      </p>
    </>
  );
}
