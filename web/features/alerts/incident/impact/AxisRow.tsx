import type { ReactNode } from 'react';
import { type Bounds, toPx } from '#web/lib/time/intervals.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** The shared axis. `cursorMs` is null while there is no cursor. */
export type AxisView = { bounds: Bounds; widthPx: number; cursorMs: number | null };

/** Positions are relative, because a printed page is laid out again without rendering. */
export const percentAt = (atMs: number, bounds: Bounds): string => `${toPx(atMs, bounds, 100)}%`;

type AxisRowProps = { name: ReactNode; note: ReactNode; children: ReactNode };

export const AxisRow = ({ name, note, children }: AxisRowProps) => (
  <li className="axis-row">
    <div>{name}</div>
    <div>{children}</div>
    <div className="text-soft">{note}</div>
  </li>
);

/** The reading at the cursor covers the note, so that no row changes its size under the pointer. */
export const Reading = ({ text, children }: { text: string | null; children: ReactNode }) => (
  <div className="relative min-h-lh min-w-20 grow">
    <span className={text === null ? undefined : 'not-print:invisible'}>{children}</span>
    <UntrustedText text={text} className="one-line absolute inset-0 text-ink print:hidden" />
  </div>
);
