import type { Acknowledgment } from '~wire/incident.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Timestamp } from '../time/Timestamp.tsx';

type AcknowledgedByProps = { acknowledgment: Acknowledgment; nowMs: number };

export const AcknowledgedBy = ({ acknowledgment: { atMs, by, comment }, nowMs }: AcknowledgedByProps) => (
  <span className="wrap-anywhere">
    Acknowledged
    <UntrustedText prefix=" by " text={by} className="font-medium text-ink" /> at{' '}
    <Timestamp atMs={atMs} nowMs={nowMs} />
    <UntrustedText prefix=": " text={comment} full />
  </span>
);
