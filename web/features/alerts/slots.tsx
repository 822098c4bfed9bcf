/** The buttons that alerts add to the core's pages. */

import type { IncidentSummary } from '~wire/incident.ts';
import type { HeaderProps } from '#web/core/components/slots.tsx';
import { AcknowledgeButton } from './components/AcknowledgeButton.tsx';
import { SilenceButton } from './components/SilenceButton.tsx';

export const BandAcknowledge = ({ incident }: { incident: IncidentSummary }) => (
  <AcknowledgeButton incident={incident} look="secondary" className="font-medium" />
);

export const HeaderSilence = (props: HeaderProps) =>
  props.instance === undefined ? (
    <SilenceButton cluster={props.cluster} member={props.member} look="tool" />
  ) : (
    <SilenceButton cluster={props.cluster} instance={props.instance} look="tool" />
  );
