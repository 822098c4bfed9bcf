import { useState } from 'react';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type RawJsonProps = {
  title: string;
  /** A caption that explains where the data comes from. */
  note: string;
  /** Undefined if there is no data. */
  value: unknown;
  /** Whether the section starts expanded. */
  open?: boolean;
};

/** A collapsible JSON view. The value is serialized only while expanded. */
export function RawJson({ title, note, value, open: initiallyOpen = false }: RawJsonProps) {
  const [open, setOpen] = useState(initiallyOpen);
  return (
    <details
      open={open}
      onToggle={(event) => setOpen(event.currentTarget.open)}
      className="rounded-md border border-line bg-surface"
    >
      <summary className="px-5 py-2.5">
        <h2 className="inline font-semibold">{title}</h2>
        <span className="ml-2 text-sm text-faint">
          <UntrustedText text={note} />
        </span>
      </summary>
      {open && <Json title={title} value={value} />}
    </details>
  );
}

function Json({ title, value }: { title: string; value: unknown }) {
  if (value === undefined) {
    return <p className="border-t border-line px-5 py-3 text-soft">No data.</p>;
  }
  const text = JSON.stringify(value, null, 2);
  return (
    <div className="relative border-t border-line">
      <div className="absolute top-2 right-4">
        <CopyButton text={text} label={`Copy: ${title}`} caption="Copy" />
      </div>
      <pre
        tabIndex={0}
        aria-label={title}
        className="max-h-[70dvh] overflow-auto px-5 py-3 font-mono text-xs whitespace-pre-wrap"
      >
        {text}
      </pre>
    </div>
  );
}
