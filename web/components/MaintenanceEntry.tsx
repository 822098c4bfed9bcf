import { describeChange } from '~domain/activity/change.ts';
import { isMaintenanceFailure, isMaintenanceStart } from '~domain/maintenance/maintenance.ts';
import { type NearbyInstances } from '../lib/format-event.ts';
import { type InstanceStep, type MaintenanceGroup, instanceSteps } from '../lib/maintenance-activity.ts';
import { UntrustedText } from '../ui/UntrustedText.tsx';
import { InstanceLink } from './InstanceLink.tsx';
import { MemberLink } from './MemberLink.tsx';
import { actorOf } from '~domain/activity/operator.ts';

const MAX_VISIBLE_STEPS = 8;

type MaintenanceEntryProps = {
  group: MaintenanceGroup;
  nearby: NearbyInstances;
  /** Set on a member's page, so that the entry does not repeat the member's name. */
  member: string | undefined;
};

/** An evacuation or restore in the activity feed, with one line per instance. */
export function MaintenanceEntry({ group: { first, last, events }, nearby, member }: MaintenanceEntryProps) {
  const steps = instanceSteps(events, nearby);
  const endEvent = events.find(({ action }) => action.startsWith('cluster-member-'));
  const actor = endEvent === undefined ? null : actorOf(endEvent);
  const startedBy =
    (isMaintenanceStart(first) ? first.note : null) ?? (actor === null ? null : `by ${actor}`);
  return (
    <>
      <p className="text-pretty">
        {last.member !== null && last.member !== member && (
          <>
            <MemberLink name={last.member} className="font-medium" />{' '}
          </>
        )}
        <UntrustedText text={describeChange(last)} />
      </p>
      {startedBy !== null && (
        <p className="text-sm text-faint">
          <UntrustedText text={startedBy} />
        </p>
      )}
      {isMaintenanceFailure(last) && (
        <p className="text-sm break-words">
          <UntrustedText text={last.note} full />
        </p>
      )}
      <Steps steps={steps.slice(0, MAX_VISIBLE_STEPS)} />
      {steps.length > MAX_VISIBLE_STEPS && (
        <details className="text-sm text-soft">
          <summary className="cursor-pointer">{steps.length - MAX_VISIBLE_STEPS} more</summary>
          <Steps steps={steps.slice(MAX_VISIBLE_STEPS)} />
        </details>
      )}
    </>
  );
}

function Steps({ steps }: { steps: readonly InstanceStep[] }) {
  return steps.map(({ key, instance, label, outcome }) => (
    <p key={key} className="basis-full border-l border-edge pl-2.5 text-sm break-words text-soft">
      <InstanceLink instance={instance} label={label} className="font-medium" />{' '}
      <UntrustedText text={outcome} />
    </p>
  ));
}
