/** Parts of the wall settings form. */

import type { ComponentProps, ReactNode } from 'react';
import type { SettingProblem } from '#web/core/url/wall-settings.ts';
import { stripBidiControls } from '#web/lib/text/untrusted-text.ts';
import { Field, Select } from '#web/ui/Field.tsx';

export const problemText = (problem: SettingProblem | undefined): string | null =>
  problem === undefined
    ? null
    : `“${stripBidiControls(problem.value.slice(0, 60))}” is not valid: ${problem.remedy}.`;

type OptionFieldProps<T extends string> = Omit<ComponentProps<typeof Field>, 'children'> & {
  labels: Readonly<Record<T, string>>;
  value: T;
  onChoose(value: T): void;
};

export function OptionField<T extends string>({ labels, value, onChoose, ...field }: OptionFieldProps<T>) {
  const values = Object.keys(labels).filter((option): option is T => option in labels);
  return (
    <Field {...field}>
      {(ids) => (
        <Select
          {...ids}
          value={value}
          onChange={({ target }) => {
            const selected = values.find((option) => option === target.value);
            if (selected !== undefined) onChoose(selected);
          }}
        >
          {values.map((option) => (
            <option key={option} value={option}>
              {labels[option]}
            </option>
          ))}
        </Select>
      )}
    </Field>
  );
}

export const FieldGroup = ({ legend, children }: { legend: string; children: ReactNode }) => (
  <fieldset className="flex flex-col gap-1">
    <legend className="pb-1 text-sm font-medium text-soft">{legend}</legend>
    {children}
  </fieldset>
);

/** The hint or error of a checkbox or a group of checkboxes. */
export const GroupNote = ({ hint, error }: { hint: string; error: string | null }) =>
  error === null ? (
    <p className="text-sm text-soft">{hint}</p>
  ) : (
    <p role="alert" className="text-sm font-semibold text-offline">
      {error}
    </p>
  );
