import { type ReactNode, createContext, use } from 'react';
import type { ShortNames } from '../lib/text/short-names.ts';
import { clip } from '../lib/text/untrusted-text.ts';

/**
 * Text is truncated to this length, which is more than fits on one line. The member page shows the full text.
 */
const MAX_LENGTH = 300;

/** The names that `UntrustedText` shortens. */
export const ShortNamesContext = createContext<ShortNames | undefined>(undefined);

const BIDI_CONTROL = /[\u202a-\u202e\u2066-\u2069]/;

/** Ends a directional override with its word, so that a name cannot reverse the rest of a sentence. */
export function isolateOverrides(text: string): ReactNode {
  if (!BIDI_CONTROL.test(text)) return text;
  const words = text.split(/([.,:;]?\s|\.$)/);
  return words.map((word, index) => (BIDI_CONTROL.test(word) ? <bdi key={index}>{word}</bdi> : word));
}

type UntrustedTextProps = {
  text: string | null;
  /** A prefix, such as a separator, that is rendered only if the text is not empty. */
  prefix?: string;
  className?: string;
  full?: boolean;
};

/**
 * Renders text from a cluster. The text is bidi-isolated, so that it cannot reorder its surroundings, and
 * truncated unless `full` is set.
 */
export function UntrustedText({ text, prefix = '', className, full = false }: UntrustedTextProps) {
  if (text === null || text === '') return null;
  const parts = use(ShortNamesContext)?.get(text);
  const whole = full ? text : clip(text, MAX_LENGTH);
  return (
    <>
      {prefix}
      <bdi className={className} title={parts && whole}>
        {parts?.map((part, index) => (
          <span key={index} className={part.isHidden ? 'elided' : undefined}>
            {part.text}
          </span>
        )) ?? isolateOverrides(whole)}
      </bdi>
    </>
  );
}
