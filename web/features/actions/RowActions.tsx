import { useParams } from 'react-router';
import { useCanAct } from '#web/core/api/useCanAct.ts';
import type { RowProps } from '#web/core/components/slots.tsx';
import { ActionButton } from './ActionButton.tsx';
import { ActionsMenu } from './ActionsMenu.tsx';
import { cancelOffer, warningOffers } from './offers/cluster.ts';

export function RowActions(row: RowProps) {
  const { cluster = '' } = useParams();
  if (!useCanAct(cluster)) return null;
  switch (row.kind) {
    case 'cluster':
      return <ActionsMenu about="the cluster" subject={row} />;
    case 'member':
      // The menu button stays at the visible end of the row when the table scrolls sideways. Clicks outside the
      // button reach the row's link.
      return (
        <td
          role="cell"
          className="pointer-events-none absolute inset-0 flex items-end justify-end md:items-center"
        >
          <div className="pointer-events-auto sticky right-0 pr-1 h-6 max-md:mb-1 rounded-sm bg-surface min-[88rem]:bg-transparent">
            <ActionsMenu about={row.name} subject={row} small />
          </div>
        </td>
      );
    case 'group':
      return <ActionsMenu about={row.name} subject={row} small />;
    case 'instances':
      return <ActionsMenu about="selected instances" subject={row} />;
    case 'operation':
      return <ActionButton offer={cancelOffer(row.operation)} />;
    case 'warning':
      return warningOffers(row.warning).map((offer) => <ActionButton key={offer.label} offer={offer} />);
  }
}
