import { useMutation, useQuery } from '@tanstack/react-query';
import { joinTokensQuery, startAction } from '#web/core/api/cluster-actions.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { newId } from '#web/lib/new-id.ts';
import { Button } from '#web/ui/Button.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

export function UnusedTokens({ cluster, nowMs }: { cluster: string; nowMs: number }) {
  const { data, refetch } = useQuery(joinTokensQuery(cluster));
  const revocation = useMutation(startAction(cluster));
  const tokens = data?.tokens ?? [];
  const error = revocation.error?.message ?? revocation.data?.message ?? null;
  const revoke = (operation: string): void =>
    revocation.mutate(
      { id: newId(), action: { kind: 'cancel-operation', operation } },
      { onSettled: () => void refetch() },
    );
  if (tokens.length === 0) return null;
  return (
    <section aria-label="Unused join tokens">
      <h3 className="mb-1 font-medium">Unused join tokens</h3>
      <ul>
        {tokens.map(({ operation, member, expiresAtMs }) => (
          <li key={operation} className="flex flex-wrap items-baseline gap-x-3">
            <UntrustedText text={member} className="min-w-0" />
            {expiresAtMs !== null && (
              <span className="text-sm text-soft">
                expires <Timestamp atMs={expiresAtMs} nowMs={nowMs} />
              </span>
            )}
            <Button
              look="link"
              disabled={revocation.isPending}
              aria-label={`Revoke the token of ${member}`}
              onClick={() => revoke(operation)}
              className="underline underline-offset-3"
            >
              Revoke
            </Button>
          </li>
        ))}
      </ul>
      {error !== null && (
        <p role="alert">
          <UntrustedText text={error} full />
        </p>
      )}
    </section>
  );
}
