import type { NightHours } from '#web/core/url/wall-settings.ts';
import { Checkbox, Input } from '#web/ui/Field.tsx';
import { FieldGroup, GroupNote } from './fields.tsx';

const DEFAULT_NIGHT: NightHours = { fromMin: 22 * 60, toMin: 7 * 60 };

type NightFieldProps = {
  night: NightHours | null;
  error: string | null;
  onChange(night: NightHours | null): void;
};

export function NightField({ night, error, onChange }: NightFieldProps) {
  const change = (part: Partial<NightHours>): void => {
    const next = { ...(night ?? DEFAULT_NIGHT), ...part };
    if (next.fromMin !== next.toMin) onChange(next);
  };
  return (
    <FieldGroup legend="Night mode">
      <Checkbox
        checked={night !== null}
        onChange={({ target }) => onChange(target.checked ? DEFAULT_NIGHT : null)}
      >
        Dim the screen
      </Checkbox>
      {night !== null && (
        <span className="flex flex-wrap items-center gap-2">
          <Time label="From" min={night.fromMin} onChange={(fromMin) => change({ fromMin })} />
          <Time label="to" min={night.toMin} onChange={(toMin) => change({ toMin })} />
        </span>
      )}
      <GroupNote
        error={error}
        hint="Uses the time zone above. The screen stays bright after a change and while any status is critical or unknown."
      />
    </FieldGroup>
  );
}

type TimeProps = { label: string; min: number; onChange(min: number): void };

function Time({ label, min, onChange }: TimeProps) {
  const twoDigits = (value: number): string => String(value).padStart(2, '0');
  return (
    <label className="flex items-center gap-2">
      {label}
      <Input
        type="time"
        required
        value={`${twoDigits(Math.floor(min / 60))}:${twoDigits(min % 60)}`}
        onChange={({ target }) => {
          const [hour, minute] = target.value.split(':').map(Number);
          if (hour !== undefined && minute !== undefined) onChange(hour * 60 + minute);
        }}
      />
    </label>
  );
}
