import type { ReactNode } from 'react';

type CollapsibleProps = { title: string; count?: string; children: ReactNode };

/** A collapsed section at the end of a panel. */
export const Collapsible = ({ title, count, children }: CollapsibleProps) => (
  <details aria-label={title} className="border-t border-line">
    <summary className="px-5 py-2.5 text-soft hover:text-ink">
      {title} <span className="text-faint">{count}</span>
    </summary>
    {children}
  </details>
);
