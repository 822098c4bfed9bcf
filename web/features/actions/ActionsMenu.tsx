import { type ReactNode, lazy, useId, useRef, useState } from 'react';
import { useParams } from 'react-router';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { Button } from '#web/ui/Button.tsx';
import { Popover } from '#web/ui/Popover.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import type { MenuSubject } from './ActionItems.tsx';
import { LazyActionDialog } from './LazyActionDialog.tsx';
import type { Offer } from './offers.ts';

const ActionItems = lazy(async () => ({ default: (await import('./ActionItems.tsx')).ActionItems }));

type ActionsMenuProps = {
  /**
   * The name of the object that the actions apply to, such as `node-3`. Used in the menu's accessible name.
   */
  about: string;
  subject: MenuSubject;
  /** Shows only the icon, for table rows. */
  small?: boolean;
};

/** A menu of actions. Render it only if `useCanAct` returns true. */
export function ActionsMenu({ about, subject, small = false }: ActionsMenuProps) {
  const { cluster = '' } = useParams();
  const id = useId();
  const menu = useRef<HTMLDivElement>(null);
  const [open, setOpen] = useState(false);
  const [selected, setSelected] = useState<Offer | null>(null);
  const label = `Actions on ${about}`;
  return (
    <>
      <Button
        look={small ? 'ghost' : 'tool'}
        popoverTarget={id}
        aria-label={label}
        title={label}
        className={small ? 'w-6 shrink-0 justify-center text-soft' : 'shrink-0 bg-surface pr-1'}
      >
        {!small && 'Actions'}
        <svg aria-hidden="true" viewBox="0 0 16 16" className="size-4 shrink-0 fill-current">
          <circle cx="8" cy="3.5" r="1.2" />
          <circle cx="8" cy="8" r="1.2" />
          <circle cx="8" cy="12.5" r="1.2" />
        </svg>
      </Button>
      <Popover
        ref={menu}
        id={id}
        label={label}
        align="end"
        onToggle={({ newState }) => setOpen(newState === 'open')}
        className="w-64 text-left font-normal whitespace-normal"
      >
        {open && (
          <WhileConnected cluster={cluster}>
            <ActionItems
              cluster={cluster}
              subject={subject}
              onSelect={(offer) => {
                // Hiding the menu moves focus to its button, so the dialog returns focus there when it closes.
                menu.current?.hidePopover();
                setSelected(offer);
              }}
            />
          </WhileConnected>
        )}
      </Popover>
      {selected !== null && <LazyActionDialog offer={selected} onClose={() => setSelected(null)} />}
    </>
  );
}

/** A browser does not repeat a failed import, so one click while Rollcall restarts would break every menu. */
function WhileConnected({ cluster, children }: { cluster: string; children: ReactNode }) {
  const { proxyLost } = useDashboard(cluster);
  return proxyLost ? (
    <p className="p-2 text-soft">Actions need a connection to Rollcall.</p>
  ) : (
    <Suspense>{children}</Suspense>
  );
}
