/** Small elements that several settings sections use. */

import type { ReactNode } from 'react';
import { shortFingerprint } from '~domain/access/trust.ts';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { CopyButton } from '#web/ui/CopyButton.tsx';

export const StatusLine = ({ shape, children }: { shape: StatusShapeKind; children: ReactNode }) => (
  <p className="flex items-baseline gap-2">
    <StatusShape shape={shape} className="size-3.5 shrink-0 translate-y-0.5" />
    <span className="min-w-0 wrap-anywhere">{children}</span>
  </p>
);

export const Note = ({ children }: { children: ReactNode }) => (
  <p className="text-sm font-normal text-soft">{children}</p>
);

/** The start of a SHA-256 fingerprint, with a button that copies all of it. `of` names the certificate. */
export const Fingerprint = ({ value, of }: { value: string; of: string }) => (
  <p className="flex flex-wrap items-center gap-x-2">
    <span className="font-mono text-sm" title={value}>
      {shortFingerprint(value)}…
    </span>
    <CopyButton text={value} label={`Copy fingerprint of ${of}`} />
  </p>
);

export const SettingList = ({ children }: { children: ReactNode }) => (
  <dl className="divide-y divide-line">{children}</dl>
);

type SettingProps = { label: string; hint?: string; children: ReactNode };

/** One row of a `SettingList`. */
export const Setting = ({ label, hint, children }: SettingProps) => (
  <div className="grid items-baseline gap-x-6 px-5 py-2.5 sm:grid-cols-[11rem_minmax(0,1fr)]">
    <dt className="font-medium">{label}</dt>
    <dd className="wrap-anywhere">
      {children}
      {hint !== undefined && <Note>{hint}</Note>}
    </dd>
  </div>
);
