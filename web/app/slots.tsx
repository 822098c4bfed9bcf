/** What the features add to the core's pages. The code is loaded on first use. */

import { type ComponentType, lazy } from 'react';
import type { Slots } from '../core/components/slots.tsx';
import { Suspense } from '../ui/Suspense.tsx';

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

const StepAction = onDemand(async () => (await actions()).StepAction);
const HeaderActions = onDemand(async () => (await actions()).HeaderActions);
const HeaderSilence = onDemand(async () => (await alerts()).HeaderSilence);

export const SLOTS: Slots = {
  AssumedHealing: onDemand(
    async () => (await import('../features/resilience/AssumedHealing.tsx')).AssumedHealing,
  ),
  BandStep: (props) => (props.item.nextStep?.action ? <StepAction {...props} /> : props.children),
  BandIncident: onDemand(async () => (await alerts()).BandAcknowledge),
  BandOutlook: onDemand(async () => (await import('../features/resilience/MemberOutlook.tsx')).MemberOutlook),
  HeaderTools: (props) => (
    <>
      <HeaderSilence {...props} />
      <HeaderActions {...props} />
    </>
  ),
  HeaderNote: onDemand(
    async () => (await import('../features/alerts/components/SilenceNote.tsx')).SilenceNote,
  ),
  // An error would be repeated in every row.
  RowTools: onDemand(async () => (await import('../features/actions/RowActions.tsx')).RowActions, null),
  ServerFindings: onDemand(
    async () => (await import('../features/resilience/ServerFindings.tsx')).ServerFindings,
  ),
};
