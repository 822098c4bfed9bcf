import { endingTold } from '../lib/certificate-words.ts';
import { Moment } from './Moment.tsx';
import { StatusShape } from './StatusShape.tsx';

/** A certificate's expiry date, with a warning if it is near or has passed. */
export function Validity({ notAfterMs, nowMs }: { notAfterMs: number | null; nowMs: number }) {
  const told = endingTold(notAfterMs, nowMs);
  if (notAfterMs === null) return <p className="text-soft">Expiry date unknown.</p>;
  return (
    <p className="flex items-baseline gap-2">
      {told !== null && <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />}
      <span>
        Valid until <Moment atMs={notAfterMs} nowMs={nowMs} />
        {told !== null && ` (${told})`}
      </span>
    </p>
  );
}
