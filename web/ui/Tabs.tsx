import type { ReactNode } from 'react';
import { Link } from 'react-router';

/** The sections of a page. Each has its own URL, so the tabs are links. */
export const Tabs = ({ label, children }: { label: string; children: ReactNode }) => (
  <nav aria-label={label} className="flex flex-wrap border-b border-line max-sm:text-sm sm:gap-x-1">
    {children}
  </nav>
);

type TabProps = { to: string; isCurrent: boolean; count?: string | undefined; children: ReactNode };

export const Tab = ({ to, isCurrent, count, children }: TabProps) => (
  <Link
    to={to}
    preventScrollReset
    aria-current={isCurrent ? 'page' : undefined}
    className="-mb-px rounded-t-sm border-b-2 border-transparent px-3 py-2 text-soft hover:bg-hover hover:text-ink max-sm:grow max-sm:px-1 max-sm:text-center aria-[current]:border-accent aria-[current]:font-semibold aria-[current]:text-ink"
  >
    {children}
    {count !== undefined && <span className="ml-1.5 font-normal text-faint">{count}</span>}
  </Link>
);
