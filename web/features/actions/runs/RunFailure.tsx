import { useState } from 'react';
import { memberOfAction } from '~domain/activity/action.ts';
import { reportedStatusOf } from '~domain/members/member-status.ts';
import type { ActionRun } from '~wire/action.ts';
import { useCanAct } from '#web/core/api/useCanAct.ts';
import { usePageCluster } from '#web/core/components/incidents/useIncidentCluster.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { Button } from '#web/ui/Button.tsx';
import { ErrorDetails } from '#web/ui/ErrorDetails.tsx';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { LazyActionDialog } from '../LazyActionDialog.tsx';
import type { Offer } from '../offers.ts';
import { lastMaintenance } from '../offers/maintenance-history.ts';
import { recoveryOffers } from '../offers/maintenance.ts';
import { type PlacementGroup, groupPlacements, powerOffRisk } from './placements.ts';

const INITIAL_NAMES = 8;

type RunFailureProps = {
  run: ActionRun;
  /** A paused maintenance run shows the error itself, and has its own commands for recovery. */
  inMaintenance?: boolean;
};

/** Shows the state in which a failed action left the instances, how to recover, and the error. */
export function RunFailure({ run, inMaintenance = false }: RunFailureProps) {
  const cluster = usePageCluster();
  const { view, verdict, nowMs } = useDashboard(cluster);
  const mayAct = useCanAct(cluster);
  // The dialog must outlive its button: a late report that the operation is running briefly removes the offers.
  const [opened, setOpened] = useState<Offer | null>(null);
  const { snapshot } = view;
  const { action, message, progress, placements = [] } = run;
  const name = memberOfAction(action);
  const member = snapshot.members.find(({ server_name }) => server_name === name);
  // Show recovery advice only for the latest attempt, because a later attempt makes the advice obsolete.
  const isLatest = member !== undefined && lastMaintenance(member.server_name, snapshot)?.run?.id === run.id;
  const risk = isLatest && action.kind === 'evacuate' ? powerOffRisk(run, member) : null;
  const offers =
    !inMaintenance && isLatest && mayAct ? recoveryOffers(member, { snapshot, verdict, nowMs }) : [];
  // If the action affected no instance, its error is all there is to report.
  const hasEffect = placements.length > 0;
  return (
    <div className={`flex flex-col gap-1 break-words ${inMaintenance ? '' : 'mt-1 sm:pl-6'}`}>
      {risk !== null && (
        <p className="text-attention">
          <strong className="font-semibold">
            Do not power off <UntrustedText text={name} />.
          </strong>{' '}
          {risk}
        </p>
      )}
      <p className="text-soft">
        {message !== null && !inMaintenance && !hasEffect && (
          <UntrustedText text={/[.!?]$/.test(message) ? message : `${message}.`} full />
        )}{' '}
        {!hasEffect &&
          progress !== null &&
          progress.total > 0 &&
          `${progress.done} of ${progress.total} instances were processed. `}
        {member !== undefined && (
          <>
            <UntrustedText text={name} /> is now{' '}
            <UntrustedText text={reportedStatusOf(member, snapshot, nowMs).word} />.
          </>
        )}
      </p>
      {offers.length > 0 && (
        <div className="my-1 flex flex-wrap gap-2">
          {offers.map((offer) => (
            <GatedButton
              key={offer.label}
              disabledReason={offer.disabledReason}
              onClick={() => setOpened(offer)}
            >
              {offer.label}
            </GatedButton>
          ))}
        </div>
      )}
      {hasEffect && (
        <div role="group" aria-label="Instance locations afterward" className="mt-1 text-sm">
          <p className="text-faint">Instance locations afterward</p>
          <dl className="grid grid-cols-[fit-content(50%)_minmax(0,1fr)] gap-x-4">
            {groupPlacements(placements, name).map((group) => (
              <PlacementRow key={`${group.location} ${group.status}`} group={group} />
            ))}
          </dl>
        </div>
      )}
      {hasEffect && !inMaintenance && <ErrorDetails message={message} />}
      {opened !== null && <LazyActionDialog offer={opened} onClose={() => setOpened(null)} />}
    </div>
  );
}

function PlacementRow({ group: { location, status, labels } }: { group: PlacementGroup }) {
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? labels : labels.slice(0, INITIAL_NAMES);
  return (
    <>
      <dt className="text-soft">
        <UntrustedText text={status} /> on <UntrustedText text={location} />
      </dt>
      <dd>
        {shown.map((label, index) => (
          <UntrustedText key={label} text={label} prefix={index === 0 ? '' : ', '} />
        ))}{' '}
        {shown.length < labels.length && (
          <Button look="link" onClick={() => setShowsAll(true)} className="underline underline-offset-3">
            and {labels.length - shown.length} more
          </Button>
        )}
      </dd>
    </>
  );
}
