import { createContext, use, useLayoutEffect, useRef } from 'react';
import { clip } from '#web/lib/text/untrusted-text.ts';
import { fittingText } from './fit.ts';

/** Changing this context's value makes every `FittingText` below the provider measure itself again. */
export const RefitContext = createContext<unknown>(null);

type FittingTextProps = {
  /**
   * Alternative texts, from longest to shortest. Make the last one empty to show no text instead of a
   * truncated one.
   */
  texts: readonly string[];
  className?: string;
  /** Set for Rollcall's own labels, which need no bidirectional isolation. */
  plain?: boolean;
};

/** Text is cut to this length, which is more than fits on one line of any screen. */
const MAX_LENGTH = 300;

/** Shows the first text that fits on one line. If none fits, the last is truncated in the middle. */
export function FittingText({ texts, className = '', plain = false }: FittingTextProps) {
  use(RefitContext);
  const ref = useRef<HTMLElement>(null);
  const clipped = texts.map((text) => clip(text, MAX_LENGTH));
  // Without script nothing is measured, so a text that must not be truncated starts in its shortest form.
  const initial = clipped.at(-1) === '' ? clipped.at(-2) : clipped[0];
  // Runs on every render because the text or the available width may have changed. Editing the text node is
  // safe because React rewrites it only when `initial` changes.
  useLayoutEffect(() => {
    const text = ref.current?.firstChild;
    if (ref.current !== null && text instanceof Text) text.data = fittingText(clipped, ref.current);
  });
  const Element = plain ? 'span' : 'bdi';
  return (
    <Element
      ref={ref}
      data-text={clipped[0]}
      className={`fitting-text block min-w-0 overflow-hidden text-left whitespace-nowrap ${className}`}
    >
      {initial}
    </Element>
  );
}
