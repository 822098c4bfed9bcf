import { type FormEvent, useState } from 'react';
import { useZone } from '#web/core/url/display.tsx';
import type { Period } from '#web/features/review/url/period.ts';
import { formatDateTimeValue } from '#web/lib/time/date-time-value.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { DateTimeField } from '#web/ui/DateTimeField.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Popover } from '#web/ui/Popover.tsx';
import type { HistoryExtent } from '../bounds.ts';
import { type RangeErrors, type RangeInput, ceilToMinute, parseCustomRange } from './custom-range.ts';

type CustomRangeProps = { bounds: Bounds; extent: HistoryExtent; onApply(period: Period): void };

/** Sets the start and end of the time range in the display time zone. */
export function CustomRange(props: CustomRangeProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="timeline-option">
      <Button look="tool" popoverTarget="timeline-range" aria-label="Custom range">
        <Icon name="clock" className="size-3.5" />
        Custom
      </Button>
      <Popover
        id="timeline-range"
        label="Custom range"
        onBeforeToggle={({ newState }) => setOpen(newState === 'open')}
        className="w-72"
      >
        {isOpen && <RangeForm {...props} />}
      </Popover>
    </div>
  );
}

function RangeForm({ bounds, extent, onApply }: CustomRangeProps) {
  const zone = useZone();
  const [input, setInput] = useState<RangeInput>(() => ({
    from: formatDateTimeValue(bounds.fromMs, zone),
    to: formatDateTimeValue(ceilToMinute(bounds.toMs), zone),
  }));
  const [errors, setErrors] = useState<RangeErrors>({});
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const result = parseCustomRange(input, zone, extent);
    if ('errors' in result) return setErrors(result.errors);
    event.currentTarget.closest<HTMLElement>('[popover]')?.hidePopover();
    onApply(result.period);
  };
  return (
    <form noValidate onSubmit={submit} className="flex flex-col gap-3 p-2">
      <DateTimeField
        label="From"
        zone={zone}
        value={input.from}
        error={errors.from}
        onChange={(from) => setInput({ ...input, from })}
      />
      <DateTimeField
        label="To"
        zone={zone}
        value={input.to}
        error={errors.to}
        onChange={(to) => setInput({ ...input, to })}
      />
      <Button look="primary" type="submit">
        Apply
      </Button>
    </form>
  );
}
