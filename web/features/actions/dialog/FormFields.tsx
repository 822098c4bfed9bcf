import { type ReactNode, useId } from 'react';
import { Checkbox, Field as Labeled, Input, Select, Textarea } from '#web/ui/Field.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import type { Field, FieldOption } from '../offers/offer.ts';
import { type FieldValue, type FormValues, asNames } from './form-values.ts';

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
          {(props) => (
            <Select
              {...props}
              value={String(value)}
              onChange={(event) => onChange(event.target.value)}
              className="self-start"
            >
              <option value="">Select…</option>
              {field.options.map((option) => (
                <option key={option.value} value={option.value}>
                  {option.label}
                </option>
              ))}
            </Select>
          )}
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
        <Checkbox checked={value === true} onChange={({ target }) => onChange(target.checked)}>
          {field.label}
        </Checkbox>
      );
    case 'text':
      return (
        <Labeled label={field.label}>
          {(props) => (
            <Input
              {...props}
              value={String(value)}
              onChange={(event) => onChange(event.target.value)}
              spellCheck={false}
            />
          )}
        </Labeled>
      );
    case 'config':
      return (
        <Labeled label={field.label}>
          {(props) => (
            <Textarea
              {...props}
              value={String(value)}
              onChange={(event) => onChange(event.target.value)}
              rows={3}
              spellCheck={false}
              className="font-mono text-sm"
            />
          )}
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
              onChange={({ target: { checked } }) =>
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
    <legend className="mb-1 text-sm font-medium text-soft">{label}</legend>
    <div className={className}>{children}</div>
  </fieldset>
);

type RadioCardProps = { name: string; option: FieldOption; checked: boolean; onSelect(): void };

function RadioCard({ name, option, checked, onSelect }: RadioCardProps) {
  const id = useId();
  return (
    <Checkbox
      type="radio"
      name={name}
      checked={checked}
      onChange={onSelect}
      aria-labelledby={`${id}-label`}
      aria-describedby={option.description === undefined ? undefined : `${id}-description`}
      className="rounded-sm border border-line px-3 py-1.5 hover:bg-hover has-checked:border-accent has-checked:bg-accent-tint"
    >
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
    </Checkbox>
  );
}
