import { useEffect, useRef } from 'react';
import type { ActionPreview } from '~wire/action.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { Message } from '#web/ui/Message.tsx';
import { InstancePlanTable } from './InstancePlanTable.tsx';

const WEIGHTS = {
  loss: { shape: 'offline', prefix: 'Loss: ' },
  warning: { shape: 'attention', prefix: 'Warning: ' },
} as const;

type PreviewProps = {
  label?: string;
  preview: ActionPreview;
  isOutdated: boolean;
  worsened: boolean;
  nowMs: number;
};

export function Preview({ label = 'Preview', preview, isOutdated, worsened, nowMs }: PreviewProps) {
  const { instances, observedAtMs } = preview;
  const section = useRef<HTMLElement>(null);
  const newRisks = worsened ? JSON.stringify(Object.keys(preview.risks)) : null;
  // When new risks appear, scroll to the top of the preview, where the most severe rows are listed.
  useEffect(() => {
    if (newRisks !== null) section.current?.scrollIntoView({ block: 'start' });
  }, [newRisks]);
  // Summary effects are meant for API clients. Hide them when the instance table shows the same information.
  const effects = preview.effects.filter(({ summary }) => summary !== true || instances.length === 0);
  if (effects.length === 0 && instances.length === 0) return null;
  return (
    <section
      ref={section}
      aria-label={label}
      aria-busy={isOutdated}
      className={`flex scroll-mt-3 flex-col gap-2.5 ${isOutdated ? 'opacity-60' : ''}`}
    >
      <div className="flex items-baseline justify-between gap-3">
        <h3 className="font-medium">{label}</h3>
        <p className="text-sm text-faint">
          As of <Timestamp atMs={observedAtMs} nowMs={nowMs} />
        </p>
      </div>
      {effects.length > 0 && (
        <ul className="flex flex-col gap-1.5">
          {effects.map((effect) => (
            <Effect key={effect.text} effect={effect} />
          ))}
        </ul>
      )}
      {instances.length > 0 && <InstancePlanTable plans={instances} />}
    </section>
  );
}

function Effect({ effect: { weight, text } }: { effect: ActionPreview['effects'][number] }) {
  return (
    <li className={`flex gap-2.5 ${weight === 'plain' ? 'text-soft' : ''}`}>
      {weight === 'plain' ? (
        <span aria-hidden="true" className="mx-[5px] mt-[0.55rem] size-1 shrink-0 rounded-full bg-faint" />
      ) : (
        <StatusShape shape={WEIGHTS[weight].shape} className="mt-[3px] size-3.5" />
      )}
      <p className="min-w-0 break-words">
        {weight !== 'plain' && <span className="sr-only">{WEIGHTS[weight].prefix}</span>}
        <Message text={text} />
      </p>
    </li>
  );
}
