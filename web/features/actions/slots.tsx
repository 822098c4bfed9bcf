/** The buttons and menus that actions add to the core's pages. */

import { isStandalone } from '~domain/members/standalone.ts';
import { useCanAct } from '#web/core/api/useCanAct.ts';
import type { HeaderProps, StepProps } from '#web/core/components/slots.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { ActionButton } from './ActionButton.tsx';
import { ActionsMenu } from './ActionsMenu.tsx';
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
  if (props.instance === undefined)
    return (
      canAct &&
      !isStandalone(view.snapshot) && (
        <ActionsMenu about={props.member} subject={{ kind: 'member', name: props.member }} />
      )
    );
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
      <ActionsMenu about={value.name} subject={{ kind: 'instances', selected: [value], all: [value] }} />
    </>
  );
}
