import type { UseQueryResult } from '@tanstack/react-query';
import { ProxyFailure } from '#web/core/api/client.ts';
import { Button } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Message } from '#web/ui/Message.tsx';

type PendingProps = { query: Pick<UseQueryResult, 'error' | 'refetch'>; subject: string };

/** Takes the place of data that is loading or that failed to load. */
export function Pending({ query: { error, refetch }, subject }: PendingProps) {
  if (error === null)
    return (
      <p data-awaited className="px-5 py-4 text-soft">
        Loading {subject}…
      </p>
    );
  return (
    <div role="alert">
      <EmptyState
        title={`Failed to load ${subject}`}
        action={<Button onClick={() => void refetch()}>Retry</Button>}
      >
        <Message text={error.message} />
        {error instanceof ProxyFailure && <Message prefix=" " text={error.remedy} />}
      </EmptyState>
    </div>
  );
}
