import type { ReactNode } from 'react';
import { ProxyFailure } from '#web/core/api/client.ts';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { LongText } from '#web/ui/LongText.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type NoticeProps = { shape: 'attention' | 'offline'; title: string; children: ReactNode };

export function Notice({ shape, title, children }: NoticeProps) {
  return (
    <div
      role="alert"
      className={`${TONES[shape]} flex gap-2.5 rounded-sm border border-(--glow) tint-tone px-3 py-2`}
    >
      <StatusShape shape={shape} className="mt-[3px] size-3.5" />
      <div className="min-w-0 break-words">
        <strong className="font-semibold">{title}</strong> {children}
      </div>
    </div>
  );
}

export const RefusalNotice = ({ reason }: { reason: string }) => (
  <Notice shape="offline" title="This action is blocked.">
    <LongText text={reason} label="Reason" />
  </Notice>
);

export const ErrorNotice = ({ error, title }: { error: Error | null; title: string }) =>
  error !== null && (
    <Notice shape="offline" title={title}>
      <LongText text={error.message} label="Error" />
      {error instanceof ProxyFailure && <UntrustedText text={error.remedy} prefix=" " full />}
    </Notice>
  );
