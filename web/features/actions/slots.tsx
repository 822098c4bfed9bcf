/** The buttons and menus that actions add to the core's pages. */

import { useCanAct } from '../../core/api/useCanAct.ts';
import type { HeaderProps, RowProps, StepProps } from '../../core/components/slots.tsx';
import { useDashboard } from '../../core/components/useDashboard.ts';
import { ActionButton } from './ActionButton.tsx';
import { ActionsMenu } from './ActionsMenu.tsx';
import { ClusterActions, GroupActions, MemberActions } from './MemberActions.tsx';
import { cancelOffer, warningOffers } from './offers/cluster.ts';
import { instanceOffers, startOffer } from './offers/instances.ts';
import { evacuateOrRestoreOffer } from './offers/maintenance.ts';
import type { Offer } from './offers/offer.ts';

function stepOffer({ board: { view, verdict, nowMs }, item }: StepProps): Offer | null {
  const { snapshot } = view;
  const action = item.nextStep?.action;
  if (!action) return null;
  const context = { snapshot, verdict, nowMs };
  if (action.kind === 'start') return startOffer(action.instances, context);
  const member = snapshot.members.find(({ server_name }) => server_name === action.member);
  return action.kind === 'restore' && member?.status === 'Evacuated'
    ? evacuateOrRestoreOffer(member, context)
    : null;
}

export function StepAction(props: StepProps) {
  const { board, look, children } = props;
  const offer = useCanAct(board.view.snapshot.cluster.key) ? stepOffer(props) : null;
  if (offer === null) return children;
  return look && <ActionButton offer={offer} look={look} namesTarget />;
}

export function HeaderActions(props: HeaderProps) {
  const { view, verdict, nowMs } = useDashboard(props.cluster);
  const canAct = useCanAct(props.cluster);
  if (props.instance === undefined) return <MemberActions member={props.member} />;
  const { value, stale } = props;
  if (!canAct || value === null) return null;
  const offers = stale ? [] : instanceOffers([value], { snapshot: view.snapshot, verdict, nowMs });
  const start = offers.find(({ preset }) => preset['change'] === 'start');
  return (
    <>
      {start !== undefined && (
        <div className="order-first">
          <ActionButton offer={start} look="primary" />
        </div>
      )}
      <ActionsMenu about={value.name} getOffers={(context) => instanceOffers([value], context)} />
    </>
  );
}

/** For instances, operations and warnings, the caller checks `useCanAct`. */
export function RowActions(row: RowProps) {
  switch (row.kind) {
    case 'cluster':
      return <ClusterActions />;
    case 'member':
      return <MemberActions member={row.name} inRow />;
    case 'group':
      return <GroupActions group={row.name} />;
    case 'instances':
      return (
        <ActionsMenu
          about="selected instances"
          getOffers={(context) => instanceOffers(row.selected, context, row.all)}
        />
      );
    case 'operation':
      return <ActionButton offer={cancelOffer(row.operation)} />;
    case 'warning':
      return warningOffers(row.warning).map((offer) => <ActionButton key={offer.label} offer={offer} />);
  }
}
