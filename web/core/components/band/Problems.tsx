/** The parts of the band below and beside its headline. */

import { type ReactNode, useState } from 'react';
import { isFaultItem } from '~domain/briefing/statement.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { Button } from '#web/ui/Button.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { AcknowledgedBy } from '../incidents/AcknowledgedBy.tsx';
import { SilencedBy } from '../incidents/SilencedBy.tsx';
import { Sentence } from '../Sentence.tsx';
import { BandIncident } from '../slots.tsx';
import { StatusShape } from '../StatusShape.tsx';
import { SinceWhen, Timestamp } from '../time/Timestamp.tsx';
import type { ClusterDashboard } from '../useDashboard.ts';
import { AffectedInstances } from './AffectedInstances.tsx';
import { Evidence } from './Evidence.tsx';
import { LastRunning } from './LastRunning.tsx';
import { NamedUsers } from './NamedUsers.tsx';
import { NextStepButton, NextStepText } from './NextStep.tsx';
import { PastIncident } from './PastIncident.tsx';

/** Further rows are collapsed, to keep the members in view. */
const MAX_FAULTS = 3;
/** Notices are shown only to fill this many rows. */
const MIN_ROWS = 2;

type ItemProps = { board: ClusterDashboard; item: BriefingItem; member: string | undefined };

export function HeadlineButtons({ board, item, member }: ItemProps) {
  const { incident, cluster } = board.view.snapshot;
  const isRelated = member === undefined || isFaultItem(item);
  return (
    <>
      {incident && isRelated && (
        <OpenIncident incident={incident} stale={board.proxyLost} nowMs={board.nowMs} />
      )}
      {board.view.moment !== null && isRelated && <PastIncident cluster={cluster.key} atMs={board.nowMs} />}
      <NextStepButton board={board} item={item} look="primary" />
    </>
  );
}

function Consequences({ board, item, member, children }: ItemProps & { children?: ReactNode }) {
  return (
    <>
      <div className="flex flex-col gap-2 empty:hidden md:pr-48">
        {member === undefined && item.instances.length === 0 && (
          <LastRunning cluster={board.view.snapshot.cluster.key} standing={item.standing} />
        )}
        <AffectedInstances
          cluster={board.view.snapshot.cluster.key}
          problem={item.key}
          groups={item.instances}
          member={member}
        />
        {item.level !== 'notice' && <NextStepText board={board} item={item} />}
      </div>
      <Evidence board={board} item={item}>
        {children}
      </Evidence>
    </>
  );
}

function ProblemRow({ board, item, member }: ItemProps) {
  const { level, title, members, subjects } = item;
  return (
    <li className="grid grid-cols-[1.5rem_minmax(0,1fr)] gap-y-1 border-t border-line py-2 pr-5 pl-4 *:not-first:col-start-2">
      {level === 'notice' ? (
        <span className="mt-2.5 ml-1 size-1.5 rounded-full bg-faint" />
      ) : (
        <StatusShape shape={LEVEL_STYLES[level].shape} className="mt-[5px] size-3.5" />
      )}
      <div className="flex flex-wrap items-baseline gap-x-3 gap-y-1 leading-6 md:pr-48">
        <p className={`line-clamp-4 min-w-0 ${level === 'notice' ? 'text-soft' : 'font-semibold'}`}>
          <Sentence text={title} members={members} subjects={subjects} unlinked={member} />
        </p>
        <p className="text-sm text-faint empty:hidden">
          <SinceWhen of={item} nowMs={board.nowMs} />
        </p>
        <NextStepButton board={board} item={item} look="small" />
      </div>
      <NamedUsers item={item} snapshot={board.view.snapshot} member={member} className="md:pr-48" />
      <Consequences board={board} item={item} member={member} />
    </li>
  );
}

/** A notice in "Worth a look", with everything that its row in the band would have. */
export function Notice({ board, item }: Omit<ItemProps, 'member'>) {
  const { title, members, subjects } = item;
  return (
    <div className="flex min-w-0 flex-col gap-1 *:pr-0! [&_details]:mt-0 [&_summary]:ml-0 [&_summary]:text-sm">
      <div className="flex flex-wrap items-baseline gap-x-3 gap-y-1">
        <p className="min-w-0">
          <Sentence text={title} members={members} subjects={subjects} />
        </p>
        <p className="text-sm text-faint empty:hidden">
          <SinceWhen of={item} nowMs={board.nowMs} />
        </p>
        <NextStepButton board={board} item={item} look="small" />
      </div>
      <NamedUsers item={item} snapshot={board.view.snapshot} />
      <Consequences board={board} item={item} member={undefined} />
    </div>
  );
}

export type ProblemsProps = {
  board: ClusterDashboard;
  /** The first item is the headline. */
  items: readonly BriefingItem[];
  /** The member whose page this is. Its name is then the page's heading. */
  member?: string;
  /** Added to the evidence of the headline. */
  evidence?: ReactNode;
};

export function Problems({ board, items: [headline, ...others], member, evidence }: ProblemsProps) {
  const [showsAll, setShowsAll] = useState(false);
  if (headline === undefined) return null;
  const faults = others.filter(isFaultItem).length;
  const kept = Math.max(Math.min(faults, MAX_FAULTS), MIN_ROWS);
  const more = others.length - kept;
  return (
    <>
      <div className="-mt-1.5 flex flex-col gap-1 pr-5 pb-3 pl-4 not-has-[>:not(:empty)]:hidden">
        <Consequences board={board} item={headline} member={member}>
          {evidence}
        </Consequences>
      </div>
      <ol aria-label="Problems" className="order-2 mt-auto empty:hidden">
        {others.slice(0, showsAll ? undefined : kept).map((item) => (
          <ProblemRow key={item.key} board={board} item={item} member={member} />
        ))}
      </ol>
      {more > 0 && (
        <p className="order-2 border-t border-line py-1 pl-4 text-sm">
          <Button
            look="link"
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
            className="min-h-6"
          >
            {showsAll
              ? 'Show fewer'
              : `Show ${more} more ${faults > kept ? 'problem' : 'notice'}${more === 1 ? '' : 's'}`}
          </Button>
        </p>
      )}
    </>
  );
}

type OpenIncidentProps = { incident: IncidentSummary; stale: boolean; nowMs: number };

/** Links to the cluster's open incident and shows who is working on it. */
export function OpenIncident({ incident, stale, nowMs }: OpenIncidentProps) {
  const { id, acknowledgment, silence } = incident;
  return (
    <div role="group" aria-label="Incident" className="flex min-w-0 flex-wrap items-center gap-x-3 gap-y-1">
      <TextLink to={usePaths().incident(id)}>View incident</TextLink>
      {silence && (
        <p className="max-w-sm min-w-0 text-sm font-medium">
          <SilencedBy silence={silence} until={<Timestamp atMs={silence.toMs} nowMs={nowMs} />} />
        </p>
      )}
      {acknowledgment !== null && (
        <p className="max-w-sm min-w-0 text-sm text-soft">
          {stale && 'Last known: '}
          <AcknowledgedBy acknowledgment={acknowledgment} nowMs={nowMs} />
        </p>
      )}
      <BandIncident incident={incident} />
    </div>
  );
}
