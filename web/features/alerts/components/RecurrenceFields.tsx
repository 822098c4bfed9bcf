import { weekdayLabel } from '~domain/text/recurrence.ts';
import { MAX_WINDOW_MINUTES, type Recurrence, WEEKDAYS } from '~wire/alerts.ts';
import { Checkbox, Field, Input, Select } from '#web/ui/Field.tsx';

const ZONES = ['UTC', ...Intl.supportedValuesOf('timeZone')];

export function RecurrenceFields({
  value,
  onChange,
}: {
  value: Recurrence;
  onChange(value: Recurrence): void;
}) {
  const { weekdays, time, durationMinutes, timeZone } = value;
  const change = (fields: Partial<Recurrence>): void => onChange({ ...value, ...fields });
  const toggle = (day: string): void =>
    change({ weekdays: WEEKDAYS.filter((each) => weekdays.includes(each) !== (each === day)) });
  return (
    <>
      <Field label="Time zone">
        {(props) => (
          <Select {...props} value={timeZone} onChange={({ target }) => change({ timeZone: target.value })}>
            {[...new Set([...ZONES, timeZone])].map((name) => (
              <option key={name}>{name}</option>
            ))}
          </Select>
        )}
      </Field>
      <fieldset className="flex flex-wrap gap-x-3 gap-y-1 sm:col-span-2">
        <legend className="mb-1 text-sm font-medium text-soft">Weekdays</legend>
        {WEEKDAYS.map((day) => (
          <Checkbox key={day} checked={weekdays.includes(day)} onChange={() => toggle(day)}>
            {weekdayLabel(day)}
          </Checkbox>
        ))}
      </fieldset>
      <Field label="Start time">
        {(props) => (
          <Input
            {...props}
            type="time"
            value={time}
            onChange={({ target }) => change({ time: target.value })}
          />
        )}
      </Field>
      <Field label="Duration in minutes">
        {(props) => (
          <Input
            {...props}
            type="number"
            min={1}
            max={MAX_WINDOW_MINUTES}
            value={durationMinutes || ''}
            onChange={({ target }) => change({ durationMinutes: Number(target.value) })}
          />
        )}
      </Field>
    </>
  );
}
