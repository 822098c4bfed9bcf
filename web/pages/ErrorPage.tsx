import { Suspense, lazy, useEffect } from 'react';
import { useRevalidator } from 'react-router';
import { redirectToLogin, isNotLoggedIn } from '../api/session.ts';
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
        <bdi>{message}</bdi>
      </p>
      {remedy !== null && <p>{remedy}</p>}
      {thrown !== null && <pre className="text-sm">{thrown}</pre>}
      {unknownCluster ? (
        <Suspense>
          <KnownClusters />
        </Suspense>
      ) : (
        <p>
          <button
            type="button"
            disabled={revalidator.state === 'loading'}
            onClick={() => void revalidator.revalidate()}
            className="rounded-sm border border-control px-3 py-1 text-base text-ink hover:bg-hover"
          >
            {revalidator.state === 'loading' ? 'Retrying …' : 'Try again'}
          </button>
        </p>
      )}
    </Prose>
  );
}
