import { lazy, useState } from 'react';
import type { IncidentSummary } from '~wire/incident.ts';
import { useIsOperator } from '#web/core/components/incidents/useIsOperator.ts';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { Loading } from '#web/ui/Toast.tsx';

const AcknowledgeDialog = lazy(async () => ({
  default: (await import('./AcknowledgeDialog.tsx')).AcknowledgeDialog,
}));

type AcknowledgeButtonProps = {
  incident: IncidentSummary;
  look?: 'primary' | 'secondary' | 'tool';
  className?: string;
};

/** Shows no button for an incident that is resolved or already acknowledged. */
export function AcknowledgeButton({ incident, look = 'primary', className = '' }: AcknowledgeButtonProps) {
  const isOperator = useIsOperator();
  // Store a copy, so that an update cannot switch the open dialog to another incident or discard the comment.
  const [opened, setOpened] = useState<IncidentSummary | null>(null);
  return (
    <>
      {incident.endedAtMs === null && incident.acknowledgment === null && (
        <GatedButton
          look={look === 'primary' && !isOperator ? 'secondary' : look}
          disabledReason={isOperator ? null : 'Only operators can acknowledge incidents.'}
          onClick={() => setOpened(incident)}
          className={`shrink-0 ${className}`}
        >
          Acknowledge
        </GatedButton>
      )}
      {opened !== null && (
        <Suspense fallback={<Loading />}>
          <AcknowledgeDialog
            incident={opened}
            current={incident.id === opened.id ? incident.acknowledgment : null}
            onClose={() => setOpened(null)}
          />
        </Suspense>
      )}
    </>
  );
}
