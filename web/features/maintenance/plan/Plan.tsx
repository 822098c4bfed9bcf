import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useParams } from 'react-router';
import { INSTANCE_OUTCOMES } from '~wire/instance-plan.ts';
import type { MaintenancePlan } from '~wire/maintenance-run.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { ErrorNotice, Notice, RefusalNotice } from '#web/features/actions/dialog/Notice.tsx';
import { OutcomeLabel } from '#web/features/actions/dialog/OutcomeLabel.tsx';
import { Preview } from '#web/features/actions/dialog/Preview.tsx';
import { Pending } from '#web/features/resilience/Pending.tsx';
import { formatCount } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Message } from '#web/ui/Message.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { planQuery } from '../api/maintenance.ts';
import { GateList, isBlocking } from '../GateList.tsx';
import { Warnings } from '../Warnings.tsx';
import { StartRun } from './StartRun.tsx';

/** The order of a run, with the gates and the evacuation preview of each member. */
export function Plan({ members }: { members: readonly string[] }) {
  const { cluster = '' } = useParams();
  const nowMs = useNow();
  const query = useQuery({ ...planQuery(cluster, members), placeholderData: keepPreviousData });
  const { data: plan, error, isPlaceholderData } = query;
  if (plan === undefined) return <Pending query={query} subject="the plan" />;
  return (
    <>
      <div className="flex flex-col gap-2 px-5 py-2.5">
        <p className="text-sm text-soft">
          {isPlaceholderData ? (
            'Updating the plan…'
          ) : (
            <>
              Predicted from data of <Timestamp atMs={plan.observedAtMs} nowMs={nowMs} />. The gates are
              checked again at each member’s turn.
            </>
          )}
        </p>
        <ErrorNotice error={error} title="The plan could not be refreshed." />
        {plan.refusal !== null && (
          <Notice shape="offline" title="The run cannot start.">
            <Message text={plan.refusal} />
          </Notice>
        )}
        {plan.members.map(
          ({ name, warning }) =>
            warning !== undefined && (
              <Notice key={name} shape="attention" title="Monitoring will be interrupted.">
                <UntrustedText text={warning} full />
              </Notice>
            ),
        )}
        <Warnings warnings={plan.warnings} />
      </div>
      <ol
        aria-label="Order"
        aria-busy={isPlaceholderData}
        className="divide-y divide-line border-y border-line"
      >
        {plan.members.map((member, index) => (
          <PlannedMember key={member.name} member={member} position={index + 1} nowMs={nowMs} />
        ))}
      </ol>
      <StartRun plan={plan} isCurrent={!isPlaceholderData && error === null} />
    </>
  );
}

type PlannedMemberProps = { member: MaintenancePlan['members'][number]; position: number; nowMs: number };

function PlannedMember({
  member: { name, isLeader, gates, wouldWait, evacuation },
  position,
  nowMs,
}: PlannedMemberProps) {
  const [isOpen, setIsOpen] = useState(false);
  const blocking = gates.filter(isBlocking);
  const counts = INSTANCE_OUTCOMES.map((outcome) => ({
    outcome,
    count: evacuation.instances.filter((instance) => instance.outcome === outcome).length,
  })).filter(({ outcome, count }) => count > 0 && outcome !== 'unchanged');
  return (
    <li>
      <div className="flex px-3.5">
        <Button
          look="ghost"
          aria-expanded={isOpen}
          onClick={() => setIsOpen(!isOpen)}
          className="flex-1 items-start gap-2.5 py-2 text-left -outline-offset-2"
        >
          <span className="min-w-4 shrink-0 text-faint">{position} </span>
          <span className="grid min-w-0 flex-1 gap-x-4 gap-y-0.5 xl:grid-cols-[10rem_14rem_minmax(0,1fr)]">
            <span>
              <UntrustedText text={name} className="font-semibold" />{' '}
              {isLeader && <span className="text-sm text-faint">leader </span>}
            </span>
            <span className="flex items-start gap-1.5">
              <StatusShape
                shape={blocking.length > 0 ? 'attention' : 'online'}
                className="mt-[3px] size-3.5"
              />
              <UntrustedText
                text={
                  blocking.length > 0
                    ? `Would ${wouldWait === true ? 'wait' : 'pause'} at ${blocking.length} of ${gates.length} gates`
                    : 'All gates pass'
                }
                className={blocking.length > 0 ? 'font-medium' : 'text-soft'}
              />
            </span>{' '}
            <span className="flex flex-wrap gap-x-4">
              {evacuation.refusal !== null && (
                <span className="font-medium text-offline">Evacuation blocked</span>
              )}
              {counts.map(({ outcome, count }) => (
                <span key={outcome}>
                  <OutcomeLabel outcome={outcome} /> {formatCount(count)}{' '}
                </span>
              ))}
            </span>
          </span>
          <Icon name="chevron" className={`mt-0.5 ml-auto text-faint ${isOpen ? 'rotate-180' : ''}`} />
        </Button>
      </div>
      {isOpen && (
        <div className="flex flex-col gap-4 px-5 pt-2 pb-4 [&_thead]:static">
          <GateList gates={gates} />
          {evacuation.refusal !== null && <RefusalNotice reason={evacuation.refusal} />}
          <Preview
            label={`Evacuation of ${name}`}
            preview={evacuation}
            isOutdated={false}
            worsened={false}
            nowMs={nowMs}
          />
        </div>
      )}
    </li>
  );
}
