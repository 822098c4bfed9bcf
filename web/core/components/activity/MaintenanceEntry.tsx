import { describeChange } from '~domain/activity/change.ts';
import { type NearbyInstances } from '~domain/activity/format-event.ts';
import { actorOf } from '~domain/activity/operator.ts';
import { isMaintenanceFailure, isMaintenanceStart } from '~domain/maintenance/maintenance.ts';
import { instanceCount } from '~domain/problems/phrases.ts';
import { type MaintenanceGroup, instanceSteps } from '#web/lib/activity/maintenance-activity.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { InstanceLink } from '../instances/InstanceLink.tsx';
import { MemberLink } from '../MemberLink.tsx';

type MaintenanceEntryProps = {
  group: MaintenanceGroup;
  nearby: NearbyInstances;
  /** Set on a member's page, so that the entry does not repeat the member's name. */
  member: string | undefined;
};

/** An evacuation or restore in the activity feed, with its effect on each instance collapsed. */
export function MaintenanceEntry({ group: { first, last, events }, nearby, member }: MaintenanceEntryProps) {
  const steps = instanceSteps(events, nearby);
  const endEvent = events.find(({ action }) => action.startsWith('cluster-member-'));
  const actor = endEvent === undefined ? null : actorOf(endEvent);
  const startedBy =
    (isMaintenanceStart(first) ? first.note : null) ?? (actor === null ? null : `by ${actor}`);
  const error = isMaintenanceFailure(last) ? last.note : null;
  return (
    <>
      <p className="text-pretty">
        {last.member !== null && last.member !== member && (
          <MemberLink name={last.member} className="font-semibold" />
        )}{' '}
        <UntrustedText text={describeChange(last)} />{' '}
        <UntrustedText text={startedBy} className="text-faint" />
      </p>
      {(steps.length > 0 || error !== null) && (
        <details className="text-soft open:basis-full">
          <summary className="text-faint">{error === null ? instanceCount(steps.length) : 'Details'}</summary>
          <UntrustedText text={error} full />
          {steps.map(({ key, instance, label, outcome }) => (
            <p key={key}>
              <InstanceLink instance={instance} label={label} className="font-medium" />{' '}
              <UntrustedText text={outcome} />
            </p>
          ))}
        </details>
      )}
    </>
  );
}
