import { useState } from 'react';
import { groupWarnings, memberOfWarning } from '~domain/activity/warning.ts';
import { nameList } from '~domain/problems/phrases.ts';
import type { Member } from '~wire/snapshot.ts';
import type { Warning } from '~wire/warning.ts';
import { useCanAct } from '#web/core/api/useCanAct.ts';
import { subjectName } from '#web/lib/activity/progress.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { MemberLink } from '../MemberLink.tsx';
import { RowTools } from '../slots.tsx';
import { Timestamp } from '../time/Timestamp.tsx';

type WarningListProps = {
  warnings: readonly Warning[];
  members: readonly Member[];
  cluster: string;
  nowMs: number;
  /** Set on a member's page, so that the list does not repeat the member's name. */
  member?: string;
};

/** Draws a warning triangle, which is hollow for low severity. Unknown severities are treated as moderate. */
function SeverityShape({ severity }: { severity: string }) {
  const tone = severity === 'low' ? 'tone-unknown' : severity === 'high' ? 'tone-offline' : 'tone-attention';
  return (
    <svg aria-hidden="true" viewBox="0 0 16 16" className={`${tone} size-3 shrink-0 text-mark`}>
      <path
        d="M8 3.2 13.6 12.8H2.4Z"
        fill={severity === 'low' ? 'none' : 'currentColor'}
        stroke="currentColor"
        strokeWidth="1.6"
        strokeLinejoin="round"
      />
    </svg>
  );
}

/** The cluster's unresolved warnings. */
export const WarningList = ({ warnings, ...rest }: WarningListProps) => (
  <ul aria-label="Warnings">
    {groupWarnings(warnings).map(
      (copies) =>
        copies[0] && <WarningItem key={copies[0].uuid} warning={copies[0]} copies={copies} {...rest} />,
    )}
  </ul>
);

type WarningItemProps = Omit<WarningListProps, 'warnings'> & { warning: Warning; copies: readonly Warning[] };

/** Takes two lines until it is expanded. A member's page has room to start with the details. */
function WarningItem({ warning, copies, ...rest }: WarningItemProps) {
  const { members, member } = rest;
  const [expanded, setExpanded] = useState(member !== undefined);
  const { type, severity, status, last_message, entity_url } = warning;
  const names = [...new Set(copies.flatMap((copy) => memberOfWarning(copy, members) ?? []))].toSorted();
  const isShared = names.length > 1 && members.every(({ server_name }) => names.includes(server_name));
  const entity = subjectName(entity_url);
  const place = isShared ? 'all members' : nameList(names.filter((name) => name !== member));
  const subject = [names.includes(entity) ? '' : entity, place].filter(Boolean).join(' on ');
  return (
    <li className="relative flex flex-col border-t border-line px-5 py-1.5 first:border-t-0">
      <p className="flex items-baseline gap-x-2.5">
        <SeverityShape severity={severity} />
        <span className="flex min-w-0 flex-1 flex-wrap gap-x-2.5">
          <UntrustedText text={type} className="min-w-0 font-medium" />
          {subject !== '' && <UntrustedText text={subject} className="min-w-0" />}
        </span>
        <span className="min-w-0 text-sm text-soft">
          <UntrustedText text={severity} />
          {status !== 'new' && <UntrustedText prefix=", " text={status} />}
        </span>
        <Button
          look="ghost"
          aria-label="Details"
          aria-expanded={expanded}
          onClick={() => setExpanded(!expanded)}
          className={`-my-0.5 -mr-1.5 self-start text-soft ${expanded ? '' : 'after:absolute after:inset-0'}`}
        >
          <Icon name="chevron" className={expanded ? 'rotate-180' : ''} />
        </Button>
      </p>
      {last_message !== '' && (
        <p className={`pl-[1.375rem] text-sm text-soft ${expanded ? '' : 'line-clamp-1 break-all'}`}>
          <UntrustedText text={last_message} />
        </p>
      )}
      {expanded && copies.map((copy) => <Details key={copy.uuid} warning={copy} {...rest} />)}
    </li>
  );
}

function Details({ warning, cluster, nowMs, member }: Omit<WarningItemProps, 'copies'>) {
  const mayAct = useCanAct(cluster);
  const { count, location, project } = warning;
  return (
    <p className="mt-0.5 flex flex-wrap gap-x-3 pl-[1.375rem] text-sm text-faint">
      <span>{count === 1 ? 'once' : `${formatCount(count)} times`}</span>
      {warning.firstSeenAtMs !== null && count > 1 && (
        <span>
          first seen <Timestamp atMs={warning.firstSeenAtMs} nowMs={nowMs} />
        </span>
      )}
      {warning.lastSeenAtMs !== null && (
        <span>
          {count > 1 ? 'last seen ' : 'at '}
          <Timestamp atMs={warning.lastSeenAtMs} nowMs={nowMs} />
        </span>
      )}
      {location !== '' && location !== member && (
        <span>
          reported by <MemberLink name={location} />
        </span>
      )}
      {project !== '' && (
        <span>
          project <UntrustedText text={project} />
        </span>
      )}
      {mayAct && <RowTools kind="warning" warning={warning} />}
    </p>
  );
}
