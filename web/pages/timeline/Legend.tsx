import type { ReactNode } from 'react';
import type { StatusShapeKind } from '~domain/member-status.ts';
import { Track } from '../../components/lanes/Track.tsx';
import { probeBands, statusBands } from '../../components/lanes/bands.ts';

const SWATCH_PX = 22;
const ROW_PX = 24;
const BANDS = { status: statusBands(ROW_PX), ours: probeBands(ROW_PX) };

const STATUSES: readonly (readonly [StatusShapeKind, string])[] = [
  ['online', 'Online'],
  ['offline', 'Offline'],
  ['evacuated', 'Evacuated'],
  ['attention', 'other status'],
  ['unknown', 'unknown'],
];

const swatchPieces = (shape: StatusShapeKind) => new Map([[shape, [{ x: 1, end: SWATCH_PX - 1 }]]]);

export function Legend({ product }: { product: string }) {
  return (
    <ul aria-label="Legend" className="flex flex-wrap items-center gap-x-4 gap-y-0.5 text-sm text-soft">
      {STATUSES.map(([shape, label]) => (
        <StatusEntry key={shape} shape={shape} label={label} />
      ))}
      <Entry label={`Online in ${product}, unreachable`}>
        <Track pieces={swatchPieces('online')} bands={BANDS.status} />
        <Track pieces={swatchPieces('offline')} bands={BANDS.ours} />
      </Entry>
      <Entry label="leader">
        <path d={`M4 12h${SWATCH_PX}`} className="stroke-ink" strokeWidth="1.5" />
        <path d="M4 8l4 4l-4 4l-4-4z" className="fill-ink" />
      </Entry>
      <Entry label="event">
        <path d="M10 6h2v12h-2z" className="fill-soft" />
      </Entry>
      <Entry label="operation">
        <path d="M1 9h20v6h-20z" className="fill-soft opacity-70" />
      </Entry>
      <Entry label="failed operation, critical alert">
        <path d="M1 9h20v6h-20z" className="fill-offline-mark" />
      </Entry>
      <Entry label="warning, other alert, canceled operation">
        <path d="M1 9h20v6h-20z" className="fill-[url(#timeline-attention)]" />
      </Entry>
      <li className="flex items-center gap-1.5">
        <span
          aria-hidden="true"
          className="hatched inline-block h-4 w-5.5 border-x border-dashed border-faint bg-unknown/10"
        />
        no data
      </li>
    </ul>
  );
}

export const StatusEntry = ({ shape, label }: { shape: StatusShapeKind; label: string }) => (
  <Entry label={label}>
    <Track pieces={swatchPieces(shape)} bands={BANDS.status} />
  </Entry>
);

function Entry({ label, children }: { label: string; children: ReactNode }) {
  return (
    <li className="flex items-center gap-1.5">
      <svg aria-hidden="true" width={SWATCH_PX} height={ROW_PX} className="shrink-0">
        {children}
      </svg>
      {label}
    </li>
  );
}
