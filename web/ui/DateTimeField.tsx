import type { Zone } from '../lib/time/instant.ts';
import { zoneLabel } from '../lib/time/zone-labels.ts';
import { Field, Input } from './Field.tsx';

type DateTimeFieldProps = {
  label: string;
  zone: Zone;
  /** Convert it with the functions in `lib/time/date-time-value.ts`. */
  value: string;
  error?: string | null | undefined;
  onChange(value: string): void;
};

/** A date and time whose label names the time zone in which it is interpreted. */
export const DateTimeField = ({ label, zone, value, error, onChange }: DateTimeFieldProps) => (
  <Field label={`${label} (${zoneLabel(zone)})`} error={error}>
    {(props) => (
      <Input
        {...props}
        type="datetime-local"
        // Without a maximum, browsers accept six digits for the year.
        max="9999-12-31T23:59"
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
    )}
  </Field>
);
