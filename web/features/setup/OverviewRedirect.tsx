import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { suspendLoginRedirect } from '#web/core/api/session.ts';
import { withBasePath } from '#web/core/url/base-path.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { ButtonAnchor } from '#web/ui/Button.tsx';
import { servedQuery } from './api/enrollment.ts';
import { RestartInstructions } from './RestartInstructions.tsx';

/**
 * The proxy normally reloads its configuration in one or two seconds, but can take longer on a busy machine.
 */
const OVERDUE_AFTER_MS = 20_000;

type OverviewRedirectProps = {
  cluster: string;
  /** Disables the automatic redirect so that the user can read a warning. */
  stay: boolean;
  /** True if the new cluster replaces the demo cluster. */
  endsDemo: boolean;
};

/**
 * Waits until the cluster is available, then opens its overview with a full page load to discard any demo
 * state.
 */
export function OverviewRedirect({ cluster, stay, endsDemo }: OverviewRedirectProps) {
  const overviewUrl = withBasePath(usePaths().cluster(cluster));
  const { data: served = false } = useQuery(servedQuery(cluster));
  const [overdue, setOverdue] = useState(false);
  // If the reload also enables the login, the user must still see any warning and end on the new cluster.
  useEffect(() => suspendLoginRedirect(), []);
  useEffect(() => {
    const timer = setTimeout(() => setOverdue(true), OVERDUE_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  useEffect(() => {
    if (served && !stay) location.replace(overviewUrl);
  }, [served, stay, overviewUrl]);

  if (overdue && !served) {
    return (
      <RestartInstructions title="The cluster is not available yet">
        Rollcall should be connected by now. Check its log, then restart it. This page keeps checking.
      </RestartInstructions>
    );
  }
  const waiting = stay ? 'The overview will be ready shortly.' : 'The overview will open automatically.';
  return (
    <>
      <h3 className="font-semibold">{served ? 'Rollcall is connected' : 'Rollcall is connecting'}</h3>
      <p role="status" className="text-soft">
        {endsDemo && (served ? 'The demo cluster was removed.' : 'The demo cluster is being removed.')}{' '}
        {!served && waiting}
      </p>
      {/* Show the link only when the proxy is ready. An earlier click would end on the browser's error page. */}
      {served && (
        <ButtonAnchor look="primary" href={overviewUrl} className="self-start">
          Open the overview
        </ButtonAnchor>
      )}
    </>
  );
}
