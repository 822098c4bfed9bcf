import { createContext, use, useEffect } from 'react';
import { stripBidiControls } from '../lib/text/untrusted-text.ts';

/**
 * The prefix of the document title. Null prevents descendants from setting the title, as in an embedded
 * preview.
 */
export const TitleContext = createContext<readonly string[] | null>([]);

/** Sets the document title. Pass the most specific part first. The app name is appended. */
export function usePageTitle(...parts: readonly string[]): void {
  const first = use(TitleContext);
  const title = first === null ? null : [...first, ...parts, 'Rollcall'].map(stripBidiControls).join(' · ');
  useEffect(() => {
    if (title !== null) document.title = title;
  }, [title]);
}
