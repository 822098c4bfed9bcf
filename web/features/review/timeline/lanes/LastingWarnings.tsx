import { counted, formatNameList } from '~domain/summary/phrases.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { compareNatural } from '#web/lib/text/natural.ts';
import { Icon } from '#web/ui/Icon.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { type WarningGroup, groupWarnings } from '../events/lasting-warnings.ts';
import type { TimelineEvent } from '../events/timeline-event.ts';
import { WARNING_SEVERITIES } from '../events/warnings.ts';

/** One expandable line for the warnings that last for the whole range. It names the most severe one. */
export function LastingWarnings({ warnings }: { warnings: readonly TimelineEvent[] }) {
  const groups = groupWarnings(warnings);
  const [worst] = groups;
  if (worst === undefined) return null;
  const counts = WARNING_SEVERITIES.flatMap(({ shape, label }) => {
    const { length } = warnings.filter((warning) => warning.shape === shape);
    return length === 0 ? [] : { count: length, severity: label.toLowerCase() };
  });
  const title =
    counts.length === 1
      ? counted(warnings.length, `${counts[0]?.severity}-severity warning`)
      : `${counted(warnings.length, 'warning')} (${counts.map(({ count, severity }) => `${count} ${severity}`).join(', ')})`;
  return (
    <details className="group shrink-0 border-t border-line text-sm">
      <summary className="flex cursor-pointer list-none flex-wrap items-center gap-x-4 gap-y-1 px-5 py-2 text-soft -outline-offset-2 hover:bg-hover">
        <span className="flex items-center gap-2">
          <Icon name="right" className="size-3 group-open:rotate-90" />
          {title} throughout this range
        </span>
        {worst.shape !== null && (
          <span className="flex min-w-0 flex-1 basis-64 gap-2 group-open:hidden">
            <WarningLine {...worst} />
          </span>
        )}
      </summary>
      <ul
        aria-label="Warnings throughout this range"
        className="flex flex-col gap-1 px-5 pt-1 pb-3 text-soft"
      >
        {groups.map((group) => (
          <li key={group.text} className="flex gap-2">
            <WarningLine {...group} />
          </li>
        ))}
      </ul>
    </details>
  );
}

const WarningLine = ({ text, shape, members }: WarningGroup) => (
  <>
    <span className="flex h-[1lh] w-3 shrink-0 items-center justify-center">
      {shape === null ? (
        <span aria-hidden="true" className="size-1 rounded-full bg-faint" />
      ) : (
        <StatusShape shape={shape} className="size-3" />
      )}
    </span>
    <span className="min-w-0 wrap-anywhere">
      <UntrustedText text={text} className={shape === null ? '' : 'font-medium text-ink'} />
      {members.length > 0 && (
        <UntrustedText prefix=" · " text={formatNameList(members.toSorted(compareNatural))} />
      )}
    </span>
  </>
);
