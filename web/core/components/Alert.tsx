import type { ReactNode } from 'react';
import { StatusShape } from './StatusShape.tsx';

/** Explains why a form was rejected. Screen readers announce it when it appears. */
export const Alert = ({ children }: { children: ReactNode }) => (
  <p
    role="alert"
    className="tone-offline tint-tone flex items-baseline gap-2 rounded-sm border border-line px-3 py-2"
  >
    <StatusShape shape="offline" className="size-3.5 shrink-0 translate-y-0.5" />
    <span className="min-w-0 wrap-anywhere text-ink">{children}</span>
  </p>
);
