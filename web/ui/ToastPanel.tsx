import type { ReactNode } from 'react';
import { Button } from './Button.tsx';
import { Icon } from './Icon.tsx';
import { ToastSlot } from './Toast.tsx';

type ToastPanelProps = {
  title: string;
  /** Shown next to the title, also while the panel is collapsed. */
  summary: ReactNode;
  /** Screen readers announce only this text, so that progress updates do not interrupt the user. */
  announcement: string;
  collapsed: boolean;
  onToggle(): void;
  children: ReactNode;
};

/** A collapsible toast for long-running work. Render it at the end of the page, where it reserves its height. */
export function ToastPanel({ title, summary, announcement, collapsed, onToggle, children }: ToastPanelProps) {
  return (
    <>
      <div className="h-(--toast-height) shrink-0 print:hidden" />
      <ToastSlot>
        <section
          ref={publishHeight}
          aria-label={title}
          className={`toast flex max-h-[35dvh] flex-col md:max-h-[55dvh] ${collapsed ? '' : 'w-full'}`}
        >
          <div className="flex items-center gap-3 bg-accent-tint py-1.5 pr-1.5 pl-4">
            <h2 className="font-semibold">{title}</h2>
            <p className="flex min-w-0 flex-1 flex-wrap items-center gap-x-3 text-sm text-soft">{summary}</p>
            <Button look="ghost" aria-expanded={!collapsed} onClick={onToggle} className="text-sm text-soft">
              {collapsed ? 'Expand' : 'Collapse'}
              <Icon name="chevron" className={collapsed ? 'rotate-180' : ''} />
            </Button>
          </div>
          <p role="status" className="sr-only">
            {announcement}
          </p>
          {!collapsed && (
            // Keyboard users must be able to scroll.
            <div tabIndex={0} className="overflow-y-auto border-t border-line -outline-offset-2">
              {children}
            </div>
          )}
        </section>
      </ToastSlot>
    </>
  );
}

/** The page uses `--toast-height` to let its last row and the focused element scroll clear of the panel. */
function publishHeight(panel: HTMLElement): () => void {
  const { style } = document.documentElement;
  const observer = new ResizeObserver(() =>
    requestAnimationFrame(() => {
      if (panel.isConnected) style.setProperty('--toast-height', `${panel.offsetHeight}px`);
    }),
  );
  observer.observe(panel);
  return () => {
    observer.disconnect();
    style.removeProperty('--toast-height');
  };
}
