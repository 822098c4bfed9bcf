import type { ReactNode } from 'react';
import type { ReloadProblem } from '~wire/settings.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { StatusShape } from '../StatusShape.tsx';
import { Timestamp } from '../time/Timestamp.tsx';

type Props = { problem: ReloadProblem; maxErrors: number; children?: ReactNode };

/** Warns that the configuration on disk is not the one in use. */
export function ReloadNote({ problem, maxErrors, children }: Props) {
  const nowMs = useNow('live');
  const { kind, atMs, errors, errorCount, suspendedAccounts } = problem;
  const shown = errors.slice(0, maxErrors);
  const isRejected = kind === 'rejected';
  return (
    <section
      aria-label="Configuration"
      className="tone-attention tint-tone flex flex-col gap-1 rounded-md border border-line border-l-[6px] border-l-(--glow) px-4 py-2.5"
    >
      <p className="flex items-baseline gap-2 font-semibold">
        <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />
        <span>
          {isRejected ? 'The new configuration was rejected' : 'The new configuration requires a restart'} (
          <Timestamp atMs={atMs} nowMs={nowMs} />
          ).
        </span>
      </p>
      <p>
        {isRejected
          ? 'The previous configuration, including its accounts, is still in use.'
          : 'Except for changes to clusters, the previous configuration, including its accounts, is still in use.'}
        {suspendedAccounts > 0 &&
          (suspendedAccounts === 1
            ? ' However, 1 account that the edit removed or changed is locked.'
            : ` However, ${suspendedAccounts} accounts that the edit removed or changed are locked.`)}
      </p>
      {shown.map((error, index) => (
        <p key={`${index} ${error}`} className="font-mono text-sm wrap-anywhere">
          <bdi>{error}</bdi>
        </p>
      ))}
      <p className="text-soft">
        {shown.length === 0
          ? 'An operator with access to all clusters can see the reason. '
          : errorCount > shown.length && `Showing ${shown.length} of ${errorCount} errors. `}
        {isRejected ? 'Correct the file and save it.' : 'Restart Rollcall, or undo the change.'} {children}
      </p>
    </section>
  );
}
