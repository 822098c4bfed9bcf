import { affectedLists } from '~domain/briefing/affected-instances.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { InstanceGroup } from '~wire/account.ts';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { InstanceLink } from '../instances/InstanceLink.tsx';
import { StatusShape } from '../StatusShape.tsx';

const MAX_NAMES = 10;

type AffectedInstancesProps = { groups: readonly InstanceGroup[]; member: string | undefined };

/** Names the instances that a problem affects. A member's page lists its own instances below the band. */
export function AffectedInstances({ groups, member }: AffectedInstancesProps) {
  const lists = affectedLists(
    groups.filter(
      (each) =>
        member === undefined ||
        (each.member === member && (each.state === 'moved' || each.state === 'dependent')),
    ),
  );
  if (lists.length === 0) return null;
  return (
    <dl className="grid gap-x-6 gap-y-1 leading-6 sm:grid-cols-[auto_minmax(0,1fr)]">
      {lists.map(({ state, label, shape, instances, total }) => (
        <div key={state} className="contents">
          <dt className="text-faint">{label}</dt>
          <dd className="flex min-w-0 flex-wrap gap-x-5">
            {instances.slice(0, MAX_NAMES).map((each) => (
              <span key={qualifiedName(each)} className="flex max-w-full items-center gap-1.5">
                <StatusShape shape={shape} className="size-3" />
                <InstanceLink
                  instance={each}
                  label={qualifiedName(each)}
                  className={`one-line ${shape === 'online' ? '' : 'font-semibold'}`}
                />
                {each.to !== undefined && (
                  <span className="one-line text-faint">
                    <UntrustedText prefix="on " text={each.to} />
                  </span>
                )}
              </span>
            ))}
            {total > Math.min(instances.length, MAX_NAMES) && (
              <span className="text-soft">+{total - Math.min(instances.length, MAX_NAMES)}</span>
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}
