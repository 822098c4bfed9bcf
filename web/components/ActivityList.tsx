import type { ReactNode } from 'react';
import type { RecordedChange } from '~wire/change.ts';
import { describeChange } from '~domain/activity/change.ts';
import { instancePhrase, withOutcome } from '~domain/activity/problem-changes.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import { instanceOfChange } from '../lib/instance-of-change.ts';
import { formatBetween, formatClock, formatDay, zoneName } from '../lib/instant.ts';
import { UntrustedText } from '../ui/UntrustedText.tsx';
import { hideCutRow } from '../ui/whole-rows.ts';
import { useZone } from '../url/display.tsx';
import { InstanceLink } from './InstanceLink.tsx';
import { MemberLink } from './MemberLink.tsx';

/** Focusable, so that a long list can be scrolled with the keyboard. */
export const ActivityLines = ({ className, children }: { className: string; children: ReactNode }) => (
  <ol
    ref={hideCutRow}
    tabIndex={0}
    aria-label="Activity, newest first"
    className={`activity overflow-y-auto pt-1 -outline-offset-2 ${className}`}
  >
    {children}
  </ol>
);

type ActivityLineProps = { atMs: number; nowMs: number; children: ReactNode };

export function ActivityLine({ atMs, nowMs, children }: ActivityLineProps) {
  const zone = useZone();
  return (
    <li className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 px-5 py-1">
      <time
        dateTime={new Date(atMs).toISOString()}
        title={`${formatDuration(nowMs - atMs)} ago`}
        className="pt-px text-sm text-soft"
      >
        {formatClock(atMs, zone)} <span className="text-xs text-faint">{zoneName(atMs, zone)}</span>
        <span className="block text-xs text-faint">{formatDay(atMs, zone, nowMs)}</span>
      </time>
      <div className="flex min-w-0 flex-wrap items-baseline gap-x-3 *:min-w-0 *:not-[p]:basis-full">
        {children}
      </div>
    </li>
  );
}

/** Set `hideMember` if the page already names the member. */
type ChangeDescriptionProps = { change: RecordedChange; cluster?: string; hideMember?: boolean };

export function ChangeDescription({ change, cluster, hideMember = false }: ChangeDescriptionProps) {
  const zone = useZone();
  const instance = instanceOfChange(change);
  const shown = withOutcome(change);
  const { member, before, after, note, sinceMs, atMs } = shown;
  const link = { cluster, className: 'font-medium' };
  const hasMember = member !== null && !hideMember;
  return (
    <>
      <p className="line-clamp-3 text-pretty">
        {instance !== null && <InstanceLink instance={instance} label={before ?? ''} {...link} />}
        {instance === null && hasMember && <MemberLink name={member} {...link} />}{' '}
        <UntrustedText text={instance === null ? describeChange(shown) : instancePhrase(after, sinceMs)} />
      </p>
      {sinceMs !== null && (
        <p className="text-sm text-soft">
          {formatBetween(sinceMs, atMs, zone)}
          {instance === null && ', during a data gap'}
        </p>
      )}
      {note !== null && note !== '' && (
        <p className="line-clamp-2 text-sm text-faint">
          <UntrustedText text={plainMessage(note)} />
        </p>
      )}
      {instance !== null && hasMember && (
        <p className="text-sm text-faint">
          on <MemberLink name={member} cluster={cluster} />
        </p>
      )}
    </>
  );
}
