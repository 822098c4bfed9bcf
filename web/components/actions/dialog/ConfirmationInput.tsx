import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import type { Confirmation } from './confirmation.ts';

type ConfirmationInputProps = {
  toType: string | null;
  value: Confirmation;
  readOnly: boolean;
  onChange(value: Confirmation): void;
};

export function ConfirmationInput({ toType, value, readOnly, onChange }: ConfirmationInputProps) {
  if (toType !== null) {
    return (
      <label className="flex min-w-0 flex-wrap items-center gap-x-3 gap-y-1 max-sm:w-full">
        <span>
          Type <UntrustedText text={toType} className="font-semibold" /> to confirm
        </span>
        <input
          value={value.typed}
          readOnly={readOnly}
          onChange={(event) => onChange({ ...value, typed: event.target.value })}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="none"
          className="h-8 w-32 grow rounded-sm border border-control bg-surface px-2 sm:w-48"
        />
      </label>
    );
  }
  return (
    value.worsened && (
      <label className="flex min-h-8 items-center gap-2">
        <input
          type="checkbox"
          checked={value.reviewed}
          disabled={readOnly}
          onChange={(event) => onChange({ ...value, reviewed: event.target.checked })}
          className="accent-accent"
        />
        I have reviewed the new preview
      </label>
    )
  );
}
