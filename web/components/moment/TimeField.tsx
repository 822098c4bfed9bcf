import { type FormEvent, useId, useRef, useState } from 'react';
import { useNow } from '../../api/live-context.tsx';
import { formatFull, zoneName } from '../../lib/instant.ts';
import { type ParsedTime, parseTimeInput, formatTimeInput } from '../../lib/time-input.ts';
import { zoneLabel } from '../../lib/zone-labels.ts';
import { useZone } from '../../url/display.tsx';

type TimeFieldProps = {
  /** The selected time. Defaults to now. */
  atMs?: number;
  autoFocus?: boolean;
  onGo(atMs: number): void;
};

const button =
  'h-8 rounded-sm border border-current/45 px-2.5 text-sm font-medium whitespace-nowrap hover:bg-current/10';

/** A text input for a time in the display time zone. */
export function TimeField({ atMs, autoFocus = false, onGo }: TimeFieldProps) {
  const zone = useZone();
  const presentMs = useNow('live');
  const field = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState<ParsedTime | null>(null);
  const problemId = useId();
  const shownMs = atMs ?? presentMs;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const parsed = parseTimeInput(field.current?.value ?? '', zone, presentMs);
    setTyped(parsed);
    if (parsed.kind === 'at') onGo(parsed.atMs);
    else field.current?.select();
  };
  const problem = typed === null ? null : validationMessage(typed, zoneLabel(zone));
  return (
    <form onSubmit={submit} className="flex flex-wrap items-center gap-x-2 gap-y-1">
      <label className="flex items-center gap-2">
        <span className="sr-only">Go to time, in {zoneName(shownMs, zone)}</span>
        <input
          ref={field}
          key={zone}
          data-shortcut="moment"
          aria-keyshortcuts="g m"
          aria-invalid={problem !== null}
          aria-describedby={problemId}
          autoFocus={autoFocus}
          defaultValue={formatTimeInput(atMs ?? presentMs - (presentMs % 1000), zone)}
          onFocus={(event) => event.currentTarget.select()}
          spellCheck={false}
          autoComplete="off"
          enterKeyHint="go"
          className="h-8 w-52 rounded-sm border border-current/45 bg-transparent px-2"
        />
        <span aria-hidden="true" className="text-sm">
          {zoneName(shownMs, zone)}
        </span>
      </label>
      <button type="submit" className={button}>
        Go
      </button>
      <div id={problemId} role="status" className="flex flex-wrap items-center gap-2 text-sm empty:hidden">
        {problem}
        {typed?.kind === 'twice' &&
          typed.atMs.map((each) => (
            <button key={each} type="button" onClick={() => onGo(each)} className={button}>
              {formatFull(each, zone)}
            </button>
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
