import { type NearbyInstances, nameOf } from '~domain/activity/format-event.ts';
import { creatorsOf } from '~domain/activity/short-lived.ts';
import { nameList } from '~domain/problems/phrases.ts';
import type { RecordedEvent } from '~wire/event.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type ShortLivedEntryProps = { lives: readonly (readonly RecordedEvent[])[]; nearby: NearbyInstances };

/** One line for all instances that came and went, such as CI jobs. The newest are named. */
export function ShortLivedEntry({ lives, nearby }: ShortLivedEntryProps) {
  const names = lives.toReversed().flatMap(([created]) => (created ? nameOf(created, nearby) : []));
  return (
    <>
      <p className="text-pretty">
        {lives.length} short-lived instances created and deleted
        <span className="text-faint">
          <UntrustedText prefix=" by " text={creatorsOf(lives)} />
        </span>
      </p>
      <p className="line-clamp-1 text-faint">
        <UntrustedText text={nameList([...new Set(names)])} />
      </p>
    </>
  );
}
