import { useMutation } from '@tanstack/react-query';
import type { Silence } from '~wire/alerts.ts';
import { endSilence } from '#web/core/api/alerts.ts';
import { useIsOperator } from '#web/core/components/incidents/useIsOperator.ts';
import { Failure } from '#web/ui/Failure.tsx';
import { GatedButton } from '#web/ui/GatedButton.tsx';

/** Place it in a wrapping flex row, where an error takes a line of its own. */
export function EndSilenceButton({ silence }: { silence: Silence }) {
  const isOperator = useIsOperator();
  const request = useMutation(endSilence());
  return (
    <>
      <GatedButton
        look="small"
        disabledReason={isOperator ? null : 'Only operators can end silences.'}
        disabled={request.isPending}
        onClick={() => request.mutate(silence)}
        className="shrink-0 bg-surface"
      >
        End silence
      </GatedButton>
      <Failure of={request.error} className="w-full text-sm" />
    </>
  );
}
