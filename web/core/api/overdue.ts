/** Tracks whether the page has been waiting for a response for long enough to say so. */

const OVERDUE_MS = 5000;

const overdue = new Set<Promise<unknown>>();
const listeners = new Set<() => void>();

export const hasOverdueRequest = (): boolean => overdue.size > 0;

export function subscribeToOverdue(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function notify(): void {
  for (const listener of listeners) listener();
}

export function trackRequest<T>(request: Promise<T>): Promise<T> {
  const timer = setTimeout(() => {
    overdue.add(request);
    notify();
  }, OVERDUE_MS);
  return request.finally(() => {
    clearTimeout(timer);
    if (overdue.delete(request)) notify();
  });
}
