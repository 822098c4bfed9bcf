import type { Gate } from '~wire/maintenance-run.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Message } from '#web/ui/Message.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

const STATES = {
  passed: { label: 'Passed', shape: 'online' },
  failed: { label: 'Failed', shape: 'offline' },
  unknown: { label: 'Unknown', shape: 'unknown' },
  overridden: { label: 'Overridden', shape: 'attention' },
} as const;

export const isBlocking = ({ state }: Gate): boolean => state === 'failed' || state === 'unknown';

export function GateList({ gates }: { gates: readonly Gate[] }) {
  return (
    <ul aria-label="Gates" className="@container flex flex-col gap-1.5">
      {gates.map((gate) => (
        <li
          key={gate.id}
          className="grid grid-cols-[6.25rem_minmax(0,1fr)] items-start gap-x-3 @2xl:grid-cols-[6.25rem_12rem_minmax(0,1fr)]"
        >
          <span className={`flex items-center gap-1.5 ${isBlocking(gate) ? 'font-semibold' : 'text-soft'}`}>
            <StatusShape shape={STATES[gate.state].shape} />
            {STATES[gate.state].label}
          </span>
          <UntrustedText text={gate.label} className="font-medium" />
          <Message text={gate.message} className="text-soft @max-2xl:col-start-2 @max-2xl:text-sm" />
        </li>
      ))}
    </ul>
  );
}
