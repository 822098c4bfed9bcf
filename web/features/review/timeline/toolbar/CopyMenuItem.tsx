import { useState } from 'react';
import { copyText } from '#web/lib/clipboard.ts';
import { Button } from '#web/ui/Button.tsx';

/** A menu entry that copies `text`. The menu stays open to show the outcome. */
export function CopyMenuItem({ label, text }: { label: string; text: string }) {
  const [outcome, setOutcome] = useState('');
  const copy = async (): Promise<void> =>
    setOutcome((await copyText(text)) ? 'Copied' : 'The browser blocked clipboard access');
  return (
    <>
      <Button look="menu" onClick={() => void copy()}>
        {label}
      </Button>
      <p role="status" className="px-2.5 text-sm text-soft not-empty:pb-1">
        {outcome}
      </p>
    </>
  );
}
