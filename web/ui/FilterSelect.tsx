import { Select } from './Field.tsx';

type FilterSelectProps = {
  label: string;
  value: string;
  /** Label of the first option, which clears the filter. */
  all: string;
  options: readonly (readonly [value: string, words: string])[];
  onChange(value: string): void;
};

export function FilterSelect({ label, value, all, options, onChange }: FilterSelectProps) {
  // The URL may contain a value that no longer exists. Add an option for it so that the user can clear it.
  const isKnown = value === '' || options.some(([each]) => each === value);
  return (
    <Select
      compact
      aria-label={label}
      value={value}
      onChange={({ target }) => onChange(target.value)}
      className="sm:max-w-52"
    >
      <option value="">{all}</option>
      {!isKnown && <option value={value}>{value}</option>}
      {options.map(([each, words]) => (
        <option key={each} value={each}>
          {words}
        </option>
      ))}
    </Select>
  );
}
