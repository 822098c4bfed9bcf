import { useEffect } from 'react';
import { useRevalidator } from 'react-router';
import { Button } from '#web/ui/Button.tsx';
import { Message } from '#web/ui/Message.tsx';
import { Prose } from '#web/ui/Prose.tsx';
import { redirectToLogin, isNotLoggedIn } from '../api/session.ts';
import { KnownClusters } from '../components/KnownClusters.tsx';
import { usePageFailure } from './usePageFailure.ts';

export function ErrorPage() {
  const { error, title, unknownCluster, message, remedy, thrown, retry } = usePageFailure();
  const revalidator = useRevalidator();
  const loggedOut = isNotLoggedIn(error);

  useEffect(() => {
    if (loggedOut) redirectToLogin();
  }, [loggedOut]);
  if (loggedOut) return null;

  return (
    <Prose title={title}>
      <p>
        <Message text={message} />
      </p>
      {remedy !== null && (
        <p>
          <Message text={remedy} />
        </p>
      )}
      {thrown !== null && <pre className="text-sm wrap-anywhere whitespace-pre-wrap">{thrown}</pre>}
      {unknownCluster ? (
        <KnownClusters />
      ) : (
        <p className="text-base">
          <Button look="primary" disabled={revalidator.state === 'loading'} onClick={retry}>
            {revalidator.state === 'loading' ? 'Retrying …' : 'Try again'}
          </Button>
        </p>
      )}
    </Prose>
  );
}
