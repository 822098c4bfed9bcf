import { useState } from 'react';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { LazyActionDialog } from './LazyActionDialog.tsx';
import type { Offer } from './offers.ts';

type ActionButtonProps = { offer: Offer; look?: 'link' | 'primary' | 'small'; namesTarget?: boolean };

/** A button that opens the dialog for one action. Render it only if `useCanAct` returns true. */
export function ActionButton({ offer, look = 'link', namesTarget = false }: ActionButtonProps) {
  // Store a copy of the offer, so that a cluster update cannot change the action while its dialog is open.
  const [opened, setOpened] = useState<Offer | null>(null);
  return (
    <>
      <GatedButton
        look={look === 'primary' && offer.disabledReason !== null ? 'secondary' : look}
        disabledReason={offer.disabledReason}
        onClick={() => setOpened(offer)}
        className={look === 'link' ? 'rounded-sm underline underline-offset-3' : ''}
      >
        {namesTarget ? (
          <span className="one-line max-w-72">
            {offer.label} <UntrustedText text={offer.name} />…
          </span>
        ) : (
          offer.label
        )}
      </GatedButton>
      {opened !== null && <LazyActionDialog offer={opened} onClose={() => setOpened(null)} />}
    </>
  );
}
