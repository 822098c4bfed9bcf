import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { StatusShape } from '../StatusShape.tsx';

type StatusStyle = { tone: string; outline: string; width: number };

const DEFAULT_STYLE: StatusStyle = { tone: 'tone-attention', outline: 'M8 3.2 13.6 12.8H2.4Z', width: 1.8 };

/** Stopped is a normal state, so it has a neutral color. */
const STATUS_STYLES: ReadonlyMap<string, StatusStyle> = new Map([
  ['Stopped', { tone: 'tone-unknown', outline: 'M4 4h8v8H4Z', width: 1.8 }],
  ['Frozen', { tone: 'tone-evacuated', outline: 'M5.5 3.5v9Zm5 0v9Z', width: 2.6 }],
]);

const MEMBER_SHAPES: ReadonlyMap<string, StatusShapeKind> = new Map([
  ['Running', 'online'],
  ['Down', 'offline'],
  ['Error', 'offline'],
  ['Unknown', 'unknown'],
]);

/** The icon for an instance status. It needs a text label next to it. */
export function InstanceShape({ status, className = 'size-3' }: { status: string; className?: string }) {
  const shape = MEMBER_SHAPES.get(status);
  if (shape !== undefined) return <StatusShape shape={shape} className={className} />;
  const { tone, outline, width } = STATUS_STYLES.get(status) ?? DEFAULT_STYLE;
  return (
    <svg aria-hidden="true" viewBox="0 0 16 16" className={`shrink-0 text-mark ${tone} ${className}`}>
      <path d={outline} fill="none" stroke="currentColor" strokeWidth={width} strokeLinejoin="round" />
    </svg>
  );
}

export function InstanceStatus({ status }: { status: string }) {
  return (
    <span className="flex items-center gap-2">
      <InstanceShape status={status} />
      <UntrustedText text={status} className="one-line" />
    </span>
  );
}
