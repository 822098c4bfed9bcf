import { Suspense, lazy, useEffect } from 'react';
import { useRevalidator } from 'react-router';
import { redirectToLogin, isNotLoggedIn } from '../api/session.ts';
import { Button } from '../ui/Button.tsx';
import { Message } from '../ui/Message.tsx';
import { Prose } from '../ui/Prose.tsx';
import { usePageFailure } from './usePageFailure.ts';

/** Safe to load lazily: it is only rendered after the proxy has responded. */
const KnownClusters = lazy(async () => ({
  default: (await import('../components/KnownClusters.tsx')).KnownClusters,
}));

export function ErrorPage() {
  const { error, title, unknownCluster, message, remedy, thrown } = usePageFailure();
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
        <Suspense>
          <KnownClusters />
        </Suspense>
      ) : (
        <p className="text-base">
          <Button
            look="primary"
            disabled={revalidator.state === 'loading'}
            onClick={() => void revalidator.revalidate()}
          >
            {revalidator.state === 'loading' ? 'Retrying …' : 'Try again'}
          </Button>
        </p>
      )}
    </Prose>
  );
}
