import type { ReactNode } from 'react';
import type { ProbeStatus, StatusShapeKind } from '~domain/members/member-status.ts';

/** Each status has its own shape, so that color is never the only cue. */
const ICONS: Readonly<Record<StatusShapeKind, ReactNode>> = {
  online: <circle cx="8" cy="8" r="5" fill="currentColor" />,
  offline: (
    <path d="m3.6 3.6 8.8 8.8m0-8.8-8.8 8.8" stroke="currentColor" strokeWidth="2.6" strokeLinecap="round" />
  ),
  evacuated: (
    <>
      <circle cx="8" cy="8" r="5" fill="none" stroke="currentColor" strokeWidth="1.8" />
      <path d="M8 3a5 5 0 0 0 0 10Z" fill="currentColor" />
    </>
  ),
  attention: (
    <path
      d="M8 3.2 13.6 12.8H2.4Z"
      fill="currentColor"
      className="fill-(--glow)"
      stroke="currentColor"
      strokeWidth="1.6"
      strokeLinejoin="round"
    />
  ),
  unknown: (
    <path
      d="M5.1 5.9a2.9 2.9 0 1 1 4.4 2.5c-.9.5-1.5 1-1.5 2m0 2.7v.1"
      fill="none"
      stroke="currentColor"
      strokeWidth="2"
      strokeLinecap="round"
    />
  ),
};

export const TONES: Readonly<Record<StatusShapeKind, string>> = {
  online: 'tone-online',
  offline: 'tone-offline',
  evacuated: 'tone-evacuated',
  attention: 'tone-attention',
  unknown: 'tone-unknown',
};

const PROBE_SHAPES: Readonly<Record<ProbeStatus['state'], StatusShapeKind>> = {
  answering: 'online',
  silent: 'offline',
  wrong: 'attention',
  pending: 'unknown',
  unknown: 'unknown',
};

/** A member that waits for an upgrade is expected to fail its probe. */
export const probeShape = ({ state, slow }: ProbeStatus, isWaiting: boolean): StatusShapeKind =>
  slow === true || isWaiting ? 'attention' : PROBE_SHAPES[state];

type StatusShapeProps = { shape: StatusShapeKind; past?: boolean; className?: string };

/** Draws a status icon, in gray if `past` is set. Always show a text label next to the icon. */
export function StatusShape({ shape, past = false, className = 'size-3.5' }: StatusShapeProps) {
  const tone = TONES[past ? 'unknown' : shape];
  return (
    <svg aria-hidden="true" viewBox="0 0 16 16" className={`${tone} shrink-0 text-mark ${className}`}>
      {ICONS[shape]}
    </svg>
  );
}
