import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { MAX_NOTE_LENGTH } from '~wire/history.ts';
import { Button } from '#web/ui/Button.tsx';
import { Choice } from '#web/ui/Choice.tsx';
import { Textarea } from '#web/ui/Field.tsx';
import { useDraft } from './draft.ts';
import { Markdown } from './Markdown.tsx';
import { PinnedTo } from './PinnedTo.tsx';
import { PIN_KINDS, type NotePin, type NotePinOptions, type PinKind } from './pins.ts';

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
  onSave(text: string, pin: NotePin): Promise<boolean>;
  onCancel(): void;
};

/** The choices whose time moves by itself. */
const FOLLOW_CLOCK: ReadonlySet<PinKind> = new Set(['now', 'view']);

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
  const kinds = PIN_KINDS.filter((kind) => pins.has(kind));
  const [likeliest = 'view'] = pins.keys();
  const [preferredKind, setPreferredKind] = useState(likeliest);
  const kind = pins.has(preferredKind) ? preferredKind : likeliest;
  const pin = pins.get(kind);
  const [mode, setMode] = useState<(typeof MODES)[number]>('write');
  const field = useRef<HTMLTextAreaElement>(null);
  const sent = useRef<{ text: string; kind: PinKind; pin: NotePin }>(null);
  const counterId = useId();
  useEffect(() => field.current?.focus(), []);

  const remaining = MAX_NOTE_LENGTH - text.length;
  const ready = text.trim() !== '' && remaining >= 0 && !saving && pin !== undefined;
  const save = async (): Promise<void> => {
    if (!ready) return;
    // A retry keeps its time, so that the proxy recognizes a request whose response was lost.
    if (sent.current?.text !== text || sent.current.kind !== kind || !FOLLOW_CLOCK.has(kind))
      sent.current = { text, kind, pin };
    if (await onSave(text, sent.current.pin)) setDraft(null);
  };
  const cancel = (): void => {
    setDraft(null);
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
          onSelect={(choice) => setPreferredKind(choice)}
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
