import { Checkbox, Input } from '#web/ui/Field.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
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
        <Input
          value={value.typed}
          readOnly={readOnly}
          onChange={(event) => onChange({ ...value, typed: event.target.value })}
          spellCheck={false}
          autoCapitalize="none"
          className="w-32 grow sm:w-48"
        />
      </label>
    );
  }
  return (
    value.worsened && (
      <Checkbox
        checked={value.reviewed}
        disabled={readOnly}
        onChange={(event) => onChange({ ...value, reviewed: event.target.checked })}
        className="py-1"
      >
        I have reviewed the new preview
      </Checkbox>
    )
  );
}
