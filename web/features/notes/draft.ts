/** Stores note drafts in `sessionStorage`, so that they survive an automatic page reload. */

import { useState } from 'react';
import { draftKey } from '#web/core/api/drafts.ts';

/** Returns null if there is no draft. */
export function readDraft(name: string): string | null {
  try {
    return sessionStorage.getItem(draftKey(name));
  } catch {
    return null;
  }
}

export function saveDraft(name: string, text: string | null): void {
  try {
    if (text === null) sessionStorage.removeItem(draftKey(name));
    else sessionStorage.setItem(draftKey(name), text);
  } catch {
    // Storage is unavailable. Editing still works, but the draft is lost on reload.
  }
}

/**
 * Text state that starts from the stored draft, or from `initial` if there is none. Setting null discards the
 * draft.
 */
export function useDraft(name: string, initial: string): [text: string, keep: (text: string | null) => void] {
  const [text, setText] = useState(() => readDraft(name) ?? initial);
  return [
    text,
    (next) => {
      setText(next ?? '');
      saveDraft(name, next);
    },
  ];
}
