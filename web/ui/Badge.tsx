import type { ReactNode } from 'react';

/** `tone` is a `tone-*` class. Without one, the badge is neutral. */
export const Badge = ({ tone, children }: { tone?: string; children: ReactNode }) => (
  <span
    className={`inline-flex h-5.5 w-fit shrink-0 items-center gap-1 rounded-sm border border-line px-1.5 text-sm font-medium whitespace-nowrap ${tone === undefined ? 'text-soft' : `${tone} tint-tone text-tone`}`}
  >
    {children}
  </span>
);
