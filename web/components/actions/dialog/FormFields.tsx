import { type ReactNode, useId } from 'react';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import type { Field, FieldOption } from '../offers/offer.ts';
import { type FieldValue, type FormValues, asNames } from './form-values.ts';

const CONTROL = 'rounded-sm border border-control bg-surface px-2';

/** A field with more options than this is rendered as a dropdown instead of radio buttons. */
const MAX_RADIOS = 6;

type FormFieldsProps = {
  fields: readonly Field[];
  values: FormValues;
  disabled: boolean;
  onChange(values: FormValues): void;
};

export function FormFields({ fields, values, disabled, onChange }: FormFieldsProps) {
  return (
    <fieldset disabled={disabled} className="flex min-w-0 flex-col gap-3">
      {fields.map((field) => (
        <FormField
          key={field.name}
          field={field}
          value={values[field.name]}
          onChange={(value) => onChange({ ...values, [field.name]: value })}
        />
      ))}
    </fieldset>
  );
}

type FormFieldProps = { field: Field; value: FieldValue | undefined; onChange(value: FieldValue): void };

function FormField({ field, value, onChange }: FormFieldProps) {
  switch (field.type) {
    case 'choice':
      return field.options.length > MAX_RADIOS ? (
        <Labeled label={field.label}>
          <select
            value={String(value)}
            onChange={(event) => onChange(event.target.value)}
            className={`${CONTROL} h-8 max-w-full self-start`}
          >
            <option value="">Select…</option>
            {field.options.map((option) => (
              <option key={option.value} value={option.value}>
                {option.label}
              </option>
            ))}
          </select>
        </Labeled>
      ) : (
        <FieldGroup label={field.label} className="grid gap-1.5 sm:grid-cols-2">
          {field.options.map((option) => (
            <RadioCard
              key={option.value}
              name={field.name}
              option={option}
              checked={value === option.value}
              onSelect={() => onChange(option.value)}
            />
          ))}
        </FieldGroup>
      );
    case 'checkbox':
      return (
        <Checkbox checked={value === true} onChange={onChange}>
          {field.label}
        </Checkbox>
      );
    case 'text':
      return (
        <Labeled label={field.label}>
          <input
            value={String(value)}
            onChange={(event) => onChange(event.target.value)}
            spellCheck={false}
            autoComplete="off"
            className={`${CONTROL} h-8 w-full`}
          />
        </Labeled>
      );
    case 'config':
      return (
        <Labeled label={field.label}>
          <textarea
            value={String(value)}
            onChange={(event) => onChange(event.target.value)}
            rows={3}
            spellCheck={false}
            className={`${CONTROL} w-full py-1 font-mono text-sm`}
          />
        </Labeled>
      );
    case 'names': {
      const selected = asNames(value);
      return (
        <FieldGroup label={field.label} className="flex flex-wrap gap-x-5 gap-y-1">
          {field.options.map((name) => (
            <Checkbox
              key={name}
              checked={selected.includes(name)}
              onChange={(checked) =>
                onChange(checked ? [...selected, name] : selected.filter((each) => each !== name))
              }
            >
              <UntrustedText text={name} className="one-line" />
            </Checkbox>
          ))}
        </FieldGroup>
      );
    }
  }
}

const Labeled = ({ label, children }: { label: string; children: ReactNode }) => (
  <label className="flex flex-col gap-1">
    <span className="font-medium">{label}</span>
    {children}
  </label>
);

const FieldGroup = ({
  label,
  className,
  children,
}: {
  label: string;
  className: string;
  children: ReactNode;
}) => (
  <fieldset className="min-w-0">
    <legend className="mb-1 font-medium">{label}</legend>
    <div className={className}>{children}</div>
  </fieldset>
);

type CheckboxProps = { checked: boolean; onChange(checked: boolean): void; children: ReactNode };

const Checkbox = ({ checked, onChange, children }: CheckboxProps) => (
  <label className="flex min-w-0 items-center gap-2">
    <input
      type="checkbox"
      checked={checked}
      onChange={(event) => onChange(event.target.checked)}
      className="accent-accent"
    />
    {children}
  </label>
);

type RadioCardProps = { name: string; option: FieldOption; checked: boolean; onSelect(): void };

function RadioCard({ name, option, checked, onSelect }: RadioCardProps) {
  const id = useId();
  return (
    <label className="flex items-start gap-2.5 rounded-sm border border-line px-3 py-1.5 hover:bg-hover has-checked:border-accent has-checked:bg-accent-tint">
      <input
        type="radio"
        name={name}
        checked={checked}
        onChange={onSelect}
        aria-labelledby={`${id}-label`}
        aria-describedby={option.description === undefined ? undefined : `${id}-description`}
        className="mt-1 accent-accent"
      />
      <span className="flex min-w-0 flex-col gap-x-2.5 md:flex-row md:flex-wrap md:items-baseline">
        <span id={`${id}-label`} className="font-medium">
          <UntrustedText text={option.label} />
        </span>
        {option.description !== undefined && (
          <span id={`${id}-description`} className="text-sm text-soft">
            {option.description}
          </span>
        )}
      </span>
    </label>
  );
}
