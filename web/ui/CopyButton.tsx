import { useEffect, useState } from 'react';
import { copyText } from '../lib/clipboard.ts';
import { Button } from './Button.tsx';
import { Icon } from './Icon.tsx';

type CopyButtonProps = {
  /** The text to copy, or a function that returns it on each click. */
  text: string | (() => string);
  /** The accessible name and tooltip, such as "Copy name". */
  label: string;
  /** Visible text next to the icon. */
  caption?: string;
  look?: 'small' | 'tool' | 'secondary';
};

const FEEDBACK_DURATION_MS = 2500;

export function CopyButton({
  text,
  label,
  caption,
  look = caption === undefined ? 'small' : 'tool',
}: CopyButtonProps) {
  const [outcome, setOutcome] = useState<'copied' | 'refused' | null>(null);
  useEffect(() => {
    if (outcome === null) return undefined;
    const timer = setTimeout(() => setOutcome(null), FEEDBACK_DURATION_MS);
    return () => clearTimeout(timer);
  }, [outcome]);
  const copy = async (): Promise<void> =>
    setOutcome((await copyText(typeof text === 'string' ? text : text())) ? 'copied' : 'refused');
  return (
    <span className="inline-flex items-center">
      <Button
        look={look}
        aria-label={label}
        title={label}
        onClick={() => void copy()}
        className="gap-1.5 bg-surface"
      >
        <Icon name={outcome === 'copied' ? 'check' : 'copy'} className="size-3.5" />
        {caption}
      </Button>
      {/* The live region must exist before its text changes, or screen readers do not announce it. */}
      <span role="status" className="text-sm text-soft not-empty:ml-2">
        {outcome === 'copied' && 'Copied'}
        {outcome === 'refused' && 'The browser blocked clipboard access'}
      </span>
    </span>
  );
}
