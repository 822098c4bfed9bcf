/** What the features add to the core's pages. The code is loaded on first use. */

import { type ComponentType, type ReactNode, lazy } from 'react';
import { listNotices } from '~domain/briefing/notices.ts';
import type { DigestProps, Slots } from '../core/components/slots.tsx';
import { useAt } from '../core/url/at.tsx';
import { Suspense, useHydrating } from '../ui/Suspense.tsx';

function onDemand<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  failure?: null,
): ComponentType<Props> {
  const Loaded: ComponentType<Props> = lazy(async () => ({ default: await load() }));
  return (props) => (
    <Suspense failure={failure}>
      <Loaded {...props} />
    </Suspense>
  );
}

const actions = () => import('../features/actions/slots.tsx');
const alerts = () => import('../features/alerts/slots.tsx');
const outlook = () => import('../features/resilience/MemberOutlook.tsx');
const silenceNote = () => import('../features/alerts/components/SilenceNote.tsx');

/** Hydration would request these parts of a member's page one after another. Each reports its own failure. */
export const preloadMemberSlots = (): void => void Promise.allSettled([actions(), outlook(), silenceNote()]);

const StepAction = onDemand(async () => (await actions()).StepAction);
const HeaderActions = onDemand(async () => {
  // No route loads them for a standalone server, whose overview is a member's page.
  preloadMemberSlots();
  return (await actions()).HeaderActions;
});
const HeaderSilence = onDemand(async () => (await alerts()).HeaderSilence);
const digest = () => import('../features/digest/DigestPanels.tsx');
const DigestPanels = onDemand(async () => (await digest()).DigestPanels);
// The panels report the failure.
const LookLink = onDemand(async () => (await digest()).LookLink, null);

/** Hydration would wait for the code of server-rendered panels, so the first page has them only for a notice. */
function useIsShown({ board }: Pick<DigestProps, 'board'>): boolean {
  return (
    !useHydrating() || (board !== undefined && listNotices(board.briefing, board.view.snapshot).length > 0)
  );
}

function Digest(props: DigestProps): ReactNode {
  const [isShown, at] = [useIsShown(props), useAt()];
  return (
    <div className="grid min-h-64 rounded-md empty:bg-surface md:min-h-32">
      {isShown && <DigestPanels key={`${props.cluster} ${at}`} {...props} />}
    </div>
  );
}

const LookCount: Slots['LookCount'] = (props) => {
  const [isShown, at] = [useIsShown(props), useAt()];
  return isShown && <LookLink key={`${props.cluster} ${at}`} {...props} />;
};

export const SLOTS: Slots = {
  AssumedHealing: onDemand(
    async () => (await import('../features/resilience/AssumedHealing.tsx')).AssumedHealing,
  ),
  BandStep: (props) => (props.item.nextStep?.action ? <StepAction {...props} /> : props.children),
  BandIncident: onDemand(async () => (await alerts()).BandAcknowledge),
  BandOutlook: onDemand(async () => (await outlook()).MemberOutlook),
  Digest,
  LookCount,
  HeaderTools: (props) => (
    <>
      <HeaderSilence {...props} />
      <HeaderActions {...props} />
    </>
  ),
  HeaderNote: onDemand(async () => (await silenceNote()).SilenceNote),
  PoolForecast: onDemand(async () => (await import('../features/resilience/PoolForecast.tsx')).PoolForecast),
  // An error would be repeated in every row.
  RowTools: onDemand(async () => (await import('../features/actions/RowActions.tsx')).RowActions, null),
};
