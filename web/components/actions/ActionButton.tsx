import { useState } from 'react';
import { Button } from '../../ui/Button.tsx';
import { LazyActionDialog } from './LazyActionDialog.tsx';
import type { Offer } from './offers.ts';

/** A button that opens the dialog for one action. Render it only if `useCanAct` returns true. */
export function ActionButton({ offer, look = 'link' }: { offer: Offer; look?: 'link' | 'primary' }) {
  // Store a copy of the offer, so that a cluster update cannot change the action while its dialog is open.
  const [opened, setOpened] = useState<Offer | null>(null);
  return (
    <>
      <Button
        look={look}
        onClick={() => setOpened(offer)}
        className={look === 'link' ? 'rounded-sm underline underline-offset-3' : ''}
      >
        {offer.label}
      </Button>
      {opened !== null && <LazyActionDialog offer={opened} onClose={() => setOpened(null)} />}
    </>
  );
}
