import { type ReactNode, useId, useRef, useState } from 'react';
import { useParams } from 'react-router';
import { useDashboard } from '../../core/components/useDashboard.ts';
import { Button } from '../../ui/Button.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { LazyActionDialog } from './LazyActionDialog.tsx';
import type { Offer, OfferContext } from './offers.ts';

type ActionsMenuProps = {
  /**
   * The name of the object that the actions apply to, such as `node-3`. Used in the menu's accessible name.
   */
  about: string;
  getOffers(context: OfferContext): readonly Offer[];
  footer?: ReactNode;
  /** Shows only the icon, for table rows. */
  small?: boolean;
};

/** A menu of actions. Render it only if `useCanAct` returns true. */
export function ActionsMenu({ about, getOffers, footer, small = false }: ActionsMenuProps) {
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
          <MenuItems
            cluster={cluster}
            getOffers={getOffers}
            onSelect={(offer) => {
              // Hiding the menu moves focus to its button, so the dialog returns focus there when it closes.
              menu.current?.hidePopover();
              setSelected(offer);
            }}
          />
        )}
        {open && footer}
      </Popover>
      {selected !== null && <LazyActionDialog offer={selected} onClose={() => setSelected(null)} />}
    </>
  );
}

type MenuItemsProps = Pick<ActionsMenuProps, 'getOffers'> & { cluster: string; onSelect(offer: Offer): void };

/** Unavailable actions are listed as text with their reason. */
function MenuItems({ cluster, getOffers, onSelect }: MenuItemsProps) {
  const { view, verdict, nowMs } = useDashboard(cluster);
  const offers = getOffers({ snapshot: view.snapshot, verdict, nowMs });
  return offers.map((offer, index) => {
    const { label, disabledReason } = offer;
    if (disabledReason === null) {
      return (
        <Button key={label} look="menu" onClick={() => onSelect(offer)}>
          {label} …
        </Button>
      );
    }
    // Actions that are unavailable for the same reason share one menu entry.
    const sameReason = offers.filter((each) => each.disabledReason === disabledReason);
    if (sameReason.at(-1) !== offers[index]) return null;
    return (
      <p key={label} className="px-2.5 py-1.5 text-soft">
        {sameReason.map((each) => each.label).join(', ')}
        <UntrustedText text={disabledReason} className="block text-sm text-faint" />
      </p>
    );
  });
}
