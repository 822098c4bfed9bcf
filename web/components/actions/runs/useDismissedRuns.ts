import { useState } from 'react';

const STORAGE_KEY = 'rollcall.dismissed-runs';
const MAX_STORED_IDS = 50;

function load(): string[] {
  try {
    return localStorage.getItem(STORAGE_KEY)?.split(' ') ?? [];
  } catch {
    return [];
  }
}

/** The IDs of the failed runs that were dismissed in this browser. Other users still see them. */
export function useDismissedRuns(): { dismissed: readonly string[]; dismiss(id: string): void } {
  const [dismissed, setDismissed] = useState(load);
  const dismiss = (id: string): void => {
    const ids = [...new Set([id, ...dismissed, ...load()])].slice(0, MAX_STORED_IDS);
    setDismissed(ids);
    try {
      localStorage.setItem(STORAGE_KEY, ids.join(' '));
    } catch {
      // Storage is blocked or full. The run reappears after a reload.
    }
  };
  return { dismissed, dismiss };
}
