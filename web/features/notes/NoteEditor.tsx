import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { MAX_NOTE_LENGTH } from '~wire/history.ts';
import { newId } from '#web/lib/new-id.ts';
import { Button } from '#web/ui/Button.tsx';
import { Choice } from '#web/ui/Choice.tsx';
import { Textarea } from '#web/ui/Field.tsx';
import { readDraft, saveDraft, useDraft } from './draft.ts';
import { Markdown } from './Markdown.tsx';
import { PinnedTo } from './PinnedTo.tsx';
import { PIN_KINDS, type NotePin, type NotePinOptions, type PinKind } from './pins.ts';

/** The note's time, and the idempotency key that its retries share. */
type NoteSubmission = NotePin & { key: string };

/** The latest attempt to save. It is stored with the draft, because its response may have been lost in a reload. */
type SaveAttempt = { text: string; kind: PinKind; submission: NoteSubmission };

type NoteEditorProps = {
  /** Storage key of the draft, which survives navigation and reloads. */
  draftKey: string;
  label: string;
  initial: string;
  pins: NotePinOptions;
  saving: boolean;
  /** Error message from the last save attempt, or null. */
  error: string | null;
  nowMs: number;
  onSave(text: string, submission: NoteSubmission): Promise<boolean>;
  onCancel(): void;
};

const PIN_LABELS = {
  kept: 'Unchanged',
  selection: 'Selection',
  moment: 'Selected time',
  view: 'Visible range',
  start: 'Start',
  end: 'End',
  now: 'Now',
  incident: 'Whole incident',
} as const;
const MODES = ['write', 'preview'] as const;
const MODE_LABELS = { write: 'Write', preview: 'Preview' } as const;

export function NoteEditor(props: NoteEditorProps) {
  const { label, initial, pins, saving, error, nowMs, onSave, onCancel } = props;
  const [text, setDraft] = useDraft(props.draftKey, initial);
  const attemptKey = `${props.draftKey} attempt`;
  const [attempt, setAttempt] = useState((): SaveAttempt | null =>
    JSON.parse(readDraft(attemptKey) ?? 'null'),
  );
  const kinds = PIN_KINDS.filter((kind) => pins.has(kind));
  const [likeliest = 'view'] = pins.keys();
  const [preferredKind, setPreferredKind] = useState(attempt?.kind ?? likeliest);
  const kind = pins.has(preferredKind) ? preferredKind : likeliest;
  // A retry repeats the request exactly, even if the choices have moved with the clock or the incident's end.
  const retry = attempt?.text === text ? attempt.submission : null;
  const pin = retry ?? pins.get(kind);
  const [mode, setMode] = useState<(typeof MODES)[number]>('write');
  const field = useRef<HTMLTextAreaElement>(null);
  const counterId = useId();
  useEffect(() => field.current?.focus(), []);

  const remaining = MAX_NOTE_LENGTH - text.length;
  const ready = text.trim() !== '' && remaining >= 0 && !saving && pin !== undefined;
  const keepAttempt = (next: SaveAttempt | null): void => {
    setAttempt(next);
    saveDraft(attemptKey, next && JSON.stringify(next));
  };
  const discard = (): void => {
    setDraft(null);
    keepAttempt(null);
  };
  const save = async (): Promise<void> => {
    if (!ready) return;
    const submission = retry ?? { ...pin, key: newId() };
    keepAttempt({ text, kind, submission });
    if (await onSave(text, submission)) discard();
  };
  const cancel = (): void => {
    discard();
    onCancel();
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      void save();
    }
    // Escape cancels only if the text is unchanged, so that one key press cannot discard edits.
    if (event.key === 'Escape' && !event.nativeEvent.isComposing && text === initial) cancel();
  };
  return (
    <form
      aria-label={label}
      onSubmit={(event) => {
        event.preventDefault();
        void save();
      }}
      onKeyDown={onKey}
      className="flex flex-col gap-2"
    >
      <div className="flex flex-wrap items-center gap-2">
        <Choice
          label="Pinned to"
          options={kinds}
          labels={PIN_LABELS}
          selected={kind}
          onSelect={(choice) => {
            keepAttempt(null);
            setPreferredKind(choice);
          }}
        />
        <Choice
          label="Editor mode"
          options={MODES}
          labels={MODE_LABELS}
          selected={mode}
          onSelect={(choice) => setMode(choice)}
          className="ml-auto"
        />
      </div>
      {pin !== undefined && (
        <p className="text-sm text-soft">
          <PinnedTo pin={pin} nowMs={nowMs} />
        </p>
      )}
      {mode === 'write' ? (
        <Textarea
          ref={field}
          aria-label="Note text (Markdown)"
          aria-describedby={counterId}
          rows={6}
          value={text}
          dir="auto"
          onChange={(event) => setDraft(event.target.value)}
          placeholder="Describe the incident and any actions taken. Markdown: **bold**, `code`, - lists, links."
          className="w-full resize-y"
        />
      ) : (
        <div className="rounded-sm border border-line bg-sunken px-3 py-2">
          {text.trim() === '' ? <p className="text-soft">Nothing to preview.</p> : <Markdown text={text} />}
        </div>
      )}
      <div className="flex flex-wrap items-center gap-2">
        <Button look="primary" type="submit" disabled={!ready}>
          {saving ? 'Saving…' : 'Save'}
        </Button>
        <Button onClick={cancel}>Cancel</Button>
        <span id={counterId} className="text-sm text-faint">
          {remaining < 1000 && `${remaining} characters left`}
        </span>
        <span role="alert" className="text-sm">
          {error}
        </span>
      </div>
    </form>
  );
}
