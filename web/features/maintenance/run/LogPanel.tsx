import type { MaintenanceRun } from '~wire/maintenance-run.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { ErrorDetails } from '#web/ui/ErrorDetails.tsx';
import { Message } from '#web/ui/Message.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

export function LogPanel({ log, nowMs }: { log: MaintenanceRun['log']; nowMs: number }) {
  return (
    <Panel title="Log" count="newest first">
      {/* Keyboard users must be able to scroll. */}
      <ol
        aria-label="Log entries"
        tabIndex={0}
        className="max-h-[70dvh] overflow-y-auto px-5 py-2 -outline-offset-2"
      >
        {log
          .map(({ atMs, by, text, error = null }, index) => (
            <li key={index} className="flex items-baseline gap-3 py-1">
              <span className="max-w-28 shrink-0 text-sm text-faint">
                <Timestamp atMs={atMs} nowMs={nowMs} />
              </span>
              <div className="min-w-0">
                <Message text={text} />
                <UntrustedText prefix=" " text={by && `(${by})`} className="text-sm text-soft" />
                <ErrorDetails message={error} />
              </div>
            </li>
          ))
          .toReversed()}
      </ol>
    </Panel>
  );
}
