import { useState, useSyncExternalStore } from 'react';

const STORAGE_KEY = 'rollcall.dismissed-runs';
const MAX_STORED_IDS = 50;

function readStored(): string {
  try {
    return localStorage.getItem(STORAGE_KEY) ?? '';
  } catch {
    return '';
  }
}

function subscribe(onChange: () => void): () => void {
  window.addEventListener('storage', onChange);
  return () => window.removeEventListener('storage', onChange);
}

/** Tracks the failed actions that the user dismissed in this browser. Other users still see them. */
export function useDismissedRuns(): { dismissed: readonly string[]; dismiss(id: string): void } {
  // The server renders without storage, and hydration must match it.
  const stored = useSyncExternalStore(subscribe, readStored, () => '');
  const [dismissedHere, setDismissedHere] = useState<readonly string[]>([]);
  const dismissed = [...new Set([...dismissedHere, ...stored.split(' ')])];
  const dismiss = (id: string): void => {
    setDismissedHere([id, ...dismissedHere]);
    try {
      localStorage.setItem(STORAGE_KEY, [id, ...dismissed].slice(0, MAX_STORED_IDS).join(' '));
    } catch {
      // Storage is blocked or full, so the dismissed action will reappear after a reload.
    }
  };
  return { dismissed, dismiss };
}
