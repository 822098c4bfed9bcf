import { PROXY_SESSION_EXPIRED } from '#web/core/api/client.ts';
import { useConnection } from '#web/core/api/live-context.tsx';
import { Button } from '#web/ui/Button.tsx';

/**
 * Asks for a login when a reverse proxy rejects the page's requests. The page does not reload by itself: the
 * redirect could lead to a maintenance page, from which an unattended screen would never return.
 */
export function LoginNotice({ className }: { className: string }) {
  const connection = useConnection();
  if (connection.state !== 'lost' || connection.cause !== 'login') return null;
  return (
    <p role="alert" className={`border-b-2 border-attention ${className}`}>
      {PROXY_SESSION_EXPIRED}{' '}
      <Button look="link" onClick={() => location.reload()}>
        Log in again
      </Button>
    </p>
  );
}
