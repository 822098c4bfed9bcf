import type { ReactNode } from 'react';
import type { IncidentSilence } from '~wire/incident.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** `until` is the formatted end of the silence. */
export const SilencedBy = ({ silence, until }: { silence: IncidentSilence; until: ReactNode }) => (
  <span className="wrap-anywhere">
    {silence.coversAll ? 'Silenced' : 'Partly silenced'}
    <UntrustedText prefix=" by " text={silence.by} /> until {until}
  </span>
);
