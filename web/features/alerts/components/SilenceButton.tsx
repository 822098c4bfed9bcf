import { lazy, useState } from 'react';
import { useIsOperator } from '#web/core/components/incidents/useIsOperator.ts';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { Loading } from '#web/ui/Toast.tsx';
import type { SilenceScope } from './silence-form.ts';

const SilenceDialog = lazy(async () => ({ default: (await import('./SilenceDialog.tsx')).SilenceDialog }));

type SilenceButtonProps = SilenceScope & { look?: 'secondary' | 'tool' | 'small'; label?: string };

export function SilenceButton({ look = 'secondary', label = 'Silence', ...scope }: SilenceButtonProps) {
  const isOperator = useIsOperator();
  const [opened, setOpened] = useState<SilenceScope | null>(null);
  return (
    <>
      <GatedButton
        look={look}
        disabledReason={isOperator ? null : 'Only operators can silence notifications.'}
        onClick={() => setOpened(scope)}
        className="shrink-0 bg-surface"
      >
        {label}
      </GatedButton>
      {opened !== null && (
        <Suspense fallback={<Loading />}>
          <SilenceDialog scope={opened} onClose={() => setOpened(null)} />
        </Suspense>
      )}
    </>
  );
}
