import { type FormEvent, useId, useRef, useState } from 'react';
import { useNow } from '#web/core/api/live-context.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { formatFull, zoneName } from '#web/lib/time/instant.ts';
import { type ParsedTime, parseTimeInput, formatTimeInput } from '#web/lib/time/time-input.ts';
import { zoneLabel } from '#web/lib/time/zone-labels.ts';
import { Button } from '#web/ui/Button.tsx';
import { DateTimeField } from '#web/ui/DateTimeField.tsx';
import { Input } from '#web/ui/Field.tsx';

type TimeFieldProps = {
  /** The selected time. Defaults to now. */
  atMs?: number;
  /** In a dialog, the field takes the focus and has a calendar picker. */
  inDialog?: boolean;
  onGo(atMs: number): void;
};

/** An input for a time in the display time zone. It is a text input, so that it accepts pasted timestamps. */
export function TimeField({ atMs, inDialog = false, onGo }: TimeFieldProps) {
  const zone = useZone();
  const presentMs = useNow('live');
  const field = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState<ParsedTime | null>(null);
  const [picked, setPicked] = useState('');
  const problemId = useId();
  const shownMs = atMs ?? presentMs;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const parsed = parseTimeInput(field.current?.value ?? '', zone, presentMs, shownMs);
    setTyped(parsed);
    if (parsed.kind === 'at') onGo(parsed.atMs);
    else field.current?.select();
  };
  const pick = (value: string): void => {
    setPicked(value);
    if (field.current !== null && value !== '') field.current.value = value.replace('T', ' ');
  };
  const problem = typed === null ? null : validationMessage(typed, zoneLabel(zone));
  return (
    <form
      noValidate
      onSubmit={submit}
      className={`flex flex-wrap items-end gap-2 ${inDialog ? 'gap-x-3' : ''}`}
    >
      <label className={inDialog ? 'flex flex-col-reverse gap-1' : 'flex items-center gap-2'}>
        <span className="sr-only">Go to time, in {zoneName(shownMs, zone)}</span>
        <Input
          ref={field}
          key={zone}
          data-shortcut="moment"
          aria-keyshortcuts="g m"
          aria-invalid={problem !== null}
          aria-describedby={problemId}
          autoFocus={inDialog}
          defaultValue={formatTimeInput(atMs ?? presentMs - (presentMs % 1000), zone)}
          onFocus={(event) => event.currentTarget.select()}
          spellCheck={false}
          enterKeyHint="go"
          className="w-52 text-ink"
        />
        <span aria-hidden="true" className={inDialog ? 'text-sm font-medium text-soft' : 'text-sm'}>
          {inDialog ? `Time (${zoneLabel(zone)})` : zoneName(shownMs, zone)}
        </span>
      </label>
      {inDialog && (
        <DateTimeField label="Or pick from the calendar" zone={zone} value={picked} onChange={pick} />
      )}
      <Button
        type="submit"
        look={inDialog ? 'primary' : 'secondary'}
        className={inDialog ? '' : 'bg-surface'}
      >
        Go
      </Button>
      <div
        id={problemId}
        role="status"
        className="flex flex-wrap items-center gap-2 self-center text-sm empty:hidden"
      >
        {problem}
        {typed?.kind === 'twice' &&
          typed.atMs.map((each) => (
            <Button key={each} onClick={() => onGo(each)} className="bg-surface">
              {formatFull(each, zone)}
            </Button>
          ))}
      </div>
    </form>
  );
}

/** Returns null if the input is valid. */
function validationMessage({ kind }: ParsedTime, zone: string): string | null {
  switch (kind) {
    case 'at':
      return null;
    case 'twice':
      return `This time occurred twice in ${zone}. Select one:`;
    case 'never':
      return `This time does not exist in ${zone} because of a clock change.`;
    case 'future':
      return 'This time is in the future.';
    case 'senseless':
      return 'Use the format 2026-11-20 03:12:07 or 03:12.';
  }
}
