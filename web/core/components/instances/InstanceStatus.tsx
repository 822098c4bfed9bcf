import type { ReactNode } from 'react';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { StatusShape } from '../StatusShape.tsx';

type StatusStyle = { tone: string; form: ReactNode };

const DEFAULT_STYLE: StatusStyle = {
  tone: 'tone-attention',
  form: (
    <path
      d="M8 3.2 13.6 12.8H2.4Z"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.8"
      strokeLinejoin="round"
    />
  ),
};

/** Stopped is a normal state, so it has a neutral color. */
const STATUS_STYLES: ReadonlyMap<string, StatusStyle> = new Map([
  ['Running', { tone: 'tone-online', form: <circle cx="8" cy="8" r="5" fill="currentColor" /> }],
  [
    'Stopped',
    {
      tone: 'tone-unknown',
      form: (
        <rect x="4" y="4" width="8" height="8" rx="1" fill="none" stroke="currentColor" strokeWidth="1.8" />
      ),
    },
  ],
  [
    'Frozen',
    {
      tone: 'tone-evacuated',
      form: <path d="M5.5 3.5v9m5-9v9" stroke="currentColor" strokeWidth="2.6" strokeLinecap="round" />,
    },
  ],
  [
    'Error',
    {
      tone: 'tone-offline',
      form: (
        <path
          d="m3.6 3.6 8.8 8.8m0-8.8-8.8 8.8"
          stroke="currentColor"
          strokeWidth="2.6"
          strokeLinecap="round"
        />
      ),
    },
  ],
]);

/** The icon for an instance status. It needs a text label next to it. */
export function InstanceShape({ status, className = 'size-3' }: { status: string; className?: string }) {
  if (status === 'Unknown') return <StatusShape shape="unknown" className={className} />;
  const { tone, form } = STATUS_STYLES.get(status === 'Down' ? 'Error' : status) ?? DEFAULT_STYLE;
  return (
    <svg aria-hidden="true" viewBox="0 0 16 16" className={`shrink-0 text-mark ${tone} ${className}`}>
      {form}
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
