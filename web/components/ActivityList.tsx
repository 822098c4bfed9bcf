import type { ReactNode } from 'react';
import type { RecordedChange } from '~wire/change.ts';
import { describeChange } from '~domain/activity/change.ts';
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
  if (instance !== null) {
    return (
      <>
        <p className="line-clamp-3 text-pretty">
          <InstanceLink
            instance={instance}
            label={change.before ?? ''}
            cluster={cluster}
            className="font-medium"
          />{' '}
          <UntrustedText text={change.after} />
        </p>
        <p className="flex flex-wrap gap-x-2.5 text-sm text-faint">
          {change.sinceMs !== null && <span>{formatBetween(change.sinceMs, change.atMs, zone)}</span>}
          <UntrustedText text={change.note} />
          {change.member !== null && !hideMember && (
            <span>
              on <MemberLink name={change.member} cluster={cluster} />
            </span>
          )}
        </p>
      </>
    );
  }
  return (
    <>
      <p className="line-clamp-3 text-pretty">
        {change.member !== null && !hideMember && (
          <>
            <MemberLink name={change.member} cluster={cluster} className="font-medium" />{' '}
          </>
        )}
        <UntrustedText text={describeChange(change)} />
      </p>
      {change.sinceMs !== null && (
        <p className="text-sm text-soft">
          {formatBetween(change.sinceMs, change.atMs, zone)}, during a data gap
        </p>
      )}
      {change.note !== null && change.note !== '' && (
        <p className="line-clamp-2 text-sm text-faint">
          <UntrustedText text={plainMessage(change.note)} />
        </p>
      )}
    </>
  );
}
