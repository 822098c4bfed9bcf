import { type ReactNode, useId } from 'react';
import type { SettingProblem } from '../../../url/wall-settings.ts';

export const control = 'h-8 max-w-full rounded-sm border border-control bg-surface px-2';

type Ids = { id: string; 'aria-describedby': string; 'aria-invalid': boolean };

type FieldProps = {
  label: string;
  /** Name of the URL parameter. */
  name?: string;
  hint: string;
  problem?: SettingProblem | undefined;
  children(ids: Ids): ReactNode;
};

/**
 * A labeled setting with a hint and a validation error. `children` receives the ID and ARIA attributes for
 * the control.
 */
export function Field({ label, name, hint, problem, children }: FieldProps) {
  const id = useId();
  const hintId = `${id}-told`;
  return (
    <div className="flex flex-col items-start gap-1">
      <label htmlFor={id} className="font-semibold">
        {label} {name !== undefined && <ParamName name={name} />}
      </label>
      {children({ id, 'aria-describedby': hintId, 'aria-invalid': problem !== undefined })}
      <FieldHint id={hintId} hint={hint} problem={problem} />
    </div>
  );
}

export const ParamName = ({ name }: { name: string }) => (
  <code className="font-normal text-faint">{name}</code>
);

type FieldHintProps = { id?: string; hint: string; problem: SettingProblem | undefined };

export function FieldHint({ id, hint, problem }: FieldHintProps) {
  return (
    <p id={id} className="text-sm text-soft">
      {hint}
      {problem !== undefined && (
        <strong className="block font-semibold text-offline">
          “<bdi>{problem.value.slice(0, 60)}</bdi>” is not valid: {problem.remedy}.
        </strong>
      )}
    </p>
  );
}

type OptionSelectProps<T extends string> = {
  ids: Ids;
  labels: Readonly<Record<T, string>>;
  value: T;
  onChoose(value: T): void;
};

export function OptionSelect<T extends string>({ ids, labels, value, onChoose }: OptionSelectProps<T>) {
  const values = Object.keys(labels).filter((option): option is T => option in labels);
  return (
    <select
      {...ids}
      value={value}
      onChange={({ target }) => {
        const selected = values.find((option) => option === target.value);
        if (selected !== undefined) onChoose(selected);
      }}
      className={control}
    >
      {values.map((word) => (
        <option key={word} value={word}>
          {labels[word]}
        </option>
      ))}
    </select>
  );
}

type CheckboxFieldProps = { label: string; name?: string; checked: boolean; onCheck(checked: boolean): void };

export function CheckboxField({ label, name, checked, onCheck }: CheckboxFieldProps) {
  return (
    <label className="flex min-h-7 items-center gap-2">
      <input
        type="checkbox"
        checked={checked}
        onChange={({ target }) => onCheck(target.checked)}
        className="size-4 accent-accent"
      />
      {label} {name !== undefined && <ParamName name={name} />}
    </label>
  );
}
