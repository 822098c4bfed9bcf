import { type ActivityFilter, activityApiPath } from '#web/core/url/activity.ts';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { zoneParam } from '#web/core/url/review-paths.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { rangeParams, timeParam } from '#web/lib/url.ts';
import { Button, ButtonAnchor } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Popover, closePopover } from '#web/ui/Popover.tsx';

/** Downloads what the filters select, with a line for each entry. Routine work keeps its one line a day. */
export function ActivityExport({ filter, bounds }: { filter: ActivityFilter; bounds: Bounds }) {
  const query = {
    ...rangeParams(bounds),
    unfold: 'groups',
    limit: 'all',
    zone: zoneParam(useZone()),
    at: timeParam(useAt()),
  };
  return (
    <div>
      <Button look="tool" popoverTarget="activity-export">
        <Icon name="download" className="size-3.5" />
        Export
      </Button>
      <Popover id="activity-export" label="Export" align="end" className="w-48">
        {(['csv', 'json'] as const).map((format) => (
          <ButtonAnchor
            key={format}
            look="menu"
            href={activityApiPath(filter, { ...query, format })}
            download={`activity.${format}`}
            onClick={closePopover}
          >
            Download {format.toUpperCase()}
          </ButtonAnchor>
        ))}
      </Popover>
    </div>
  );
}
