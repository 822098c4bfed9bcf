import type { ReactNode } from 'react';
import { Meter } from '#web/ui/Meter.tsx';

/** A bar on the left of the amount that it shows. */
export const UsageBar = ({ share, children }: { share: number; children: ReactNode }) => (
  <span className="flex items-baseline gap-2.5">
    <Meter share={share} className="w-16 shrink-0 -translate-y-0.5" />
    <span className="min-w-0">{children}</span>
  </span>
);
