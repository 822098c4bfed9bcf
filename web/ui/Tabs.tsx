import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { Link, NavigationType, useLocation, useNavigationType } from 'react-router';

/** The sections of a page. Each has its own URL, so the tabs are links. They scroll if they do not fit. */
export const Tabs = ({ label, children }: { label: string; children: ReactNode }) => (
  <nav
    aria-label={label}
    className="relative flex overflow-x-auto shadow-[inset_0_-1px_var(--color-line)] [scrollbar-width:thin] max-sm:text-sm sm:gap-x-1"
  >
    {children}
  </nav>
);

/** The history state of a page that was opened with a tab. */
const FROM_TAB = 'from-tab';

type TabProps = { to: string; isCurrent: boolean; count?: string | undefined; children: ReactNode };

export function Tab({ to, isCurrent, count, children }: TabProps) {
  const link = useRef<HTMLAnchorElement>(null);
  const isPush = useNavigationType() === NavigationType.Push;
  const wasChosen = useLocation().state === FROM_TAB && isPush;
  useLayoutEffect(() => {
    const tab = link.current;
    const row = tab?.parentElement;
    if (!isCurrent || !tab || !row) return;
    // `scrollIntoView` would also scroll the page.
    row.scrollLeft = tab.offsetLeft + (tab.offsetWidth - row.clientWidth) / 2;
    // A tab that leads to another route is mounted again, and loses the focus.
    if (wasChosen && document.activeElement === document.body) tab.focus({ preventScroll: true });
  }, [isCurrent, wasChosen]);
  return (
    <Link
      ref={link}
      to={to}
      state={FROM_TAB}
      preventScrollReset
      aria-current={isCurrent ? 'page' : undefined}
      className="shrink-0 rounded-t-sm border-b-2 border-transparent px-3 py-2 whitespace-nowrap text-soft -outline-offset-2 hover:bg-hover hover:text-ink max-sm:grow max-sm:px-0.75 max-sm:text-center aria-[current]:border-accent aria-[current]:font-semibold aria-[current]:text-ink"
    >
      {children}
      {count !== undefined && <span className="ml-1.5 font-normal text-faint max-sm:sr-only">{count}</span>}
    </Link>
  );
}
