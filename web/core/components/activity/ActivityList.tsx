import type { ReactNode } from 'react';
import { describeObservedChange, summarizeChange } from '~domain/activity/change.ts';
import { instancePhrase, withOutcome } from '~domain/activity/problem-changes.ts';
import type { AuthoredChange } from '~domain/edits/member-edits.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import type { ChangeKind, RecordedChange } from '~wire/change.ts';
import { useZone } from '#web/core/url/display.tsx';
import { instanceOfChange } from '#web/lib/activity/instance-of-change.ts';
import { textInZone } from '#web/lib/status/in-zone.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import {
  formatBetween,
  formatClock,
  formatDay,
  formatFull,
  zoneName,
  formatInstant,
} from '#web/lib/time/instant.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { hideCutRow } from '#web/ui/whole-rows.ts';
import { InstanceLink } from '../instances/InstanceLink.tsx';
import { MemberLink } from '../MemberLink.tsx';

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

/** A `brief` line omits the seconds and the year of an earlier day. */
type ActivityLineProps = { atMs: number; nowMs: number; brief?: boolean; children: ReactNode };

export function ActivityLine({ atMs, nowMs, brief = false, children }: ActivityLineProps) {
  const zone = useZone();
  const [clock, day] = [formatClock(atMs, zone), formatDay(atMs, zone, nowMs)];
  return (
    <li className="grid grid-cols-[auto_minmax(0,1fr)] items-baseline gap-x-3 px-5 py-1.5">
      <time
        dateTime={new Date(atMs).toISOString()}
        title={formatFull(atMs, zone)}
        className="min-w-23 text-sm text-faint"
      >
        {brief && day !== null ? (
          `${day.replace(/ \d{4}$/, '')}, ${clock.slice(0, 5)}`
        ) : (
          <>
            {clock} <span className="text-xs">{zoneName(atMs, zone)}</span>
            <span className="block text-xs">{day}</span>
          </>
        )}
      </time>
      <div className="flex min-w-0 flex-wrap items-baseline gap-x-3 *:min-w-0 *:not-[p,details]:basis-full">
        {children}
      </div>
    </li>
  );
}

/** The notes of these changes are evidence, such as the error of a request. */
const EVIDENCE_KINDS: ReadonlySet<ChangeKind> = new Set(['answering', 'status', 'reboot', 'daemon-restart']);

function summarize(change: RecordedChange): string {
  const [, level] = Object.entries(LEVEL_STYLES).find(([name]) => name === change.after) ?? [];
  return change.kind === 'verdict' && level
    ? `Overall status is now ${level.label}`
    : summarizeChange(change);
}

/** Set `hideMember` if the page already names the member, and `brief` to omit the evidence. */
type ChangeDescriptionProps = {
  change: AuthoredChange<RecordedChange>;
  cluster?: string;
  hideMember?: boolean;
  brief?: boolean;
};

export function ChangeDescription({
  change,
  cluster,
  hideMember = false,
  brief = false,
}: ChangeDescriptionProps) {
  const zone = useZone();
  const instance = instanceOfChange(change);
  const shown = withOutcome(change);
  const { kind, member, before, after, note, sinceMs, atMs } = shown;
  const link = { cluster, className: 'font-semibold' };
  const hasMember = member !== null && !hideMember;
  const phrase = brief ? summarize(shown) : describeObservedChange(shown);
  const hidesNote = brief && (EVIDENCE_KINDS.has(kind) || (kind === 'verdict' && after === 'ok'));
  return (
    <>
      <p className="line-clamp-3 text-pretty">
        {instance !== null && <InstanceLink instance={instance} label={before ?? ''} {...link} />}
        {instance === null && hasMember && <MemberLink name={member} {...link} />}{' '}
        <UntrustedText text={instance === null ? phrase : instancePhrase(after, sinceMs)} />
        {instance !== null && hasMember && !after?.endsWith(` ${member}`) && (
          <span className="text-faint">
            {' '}
            on <MemberLink name={member} cluster={cluster} />
          </span>
        )}
        {change.by !== undefined && (
          <span className="text-faint">
            <UntrustedText prefix=" by " text={change.by} />
          </span>
        )}
      </p>
      {sinceMs !== null && (
        <p className="text-faint">
          {formatBetween(sinceMs, atMs, zone)}
          {instance === null && ', during a data gap'}
        </p>
      )}
      {note !== null && note !== '' && !hidesNote && (
        <p className={`text-faint ${brief ? 'line-clamp-1' : 'line-clamp-2'}`}>
          <UntrustedText
            text={plainMessage(textInZone(note, atMs, zone), (ms) => formatInstant(ms, zone, atMs))}
          />
        </p>
      )}
    </>
  );
}
