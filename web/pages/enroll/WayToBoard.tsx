import { useEffect, useState } from 'react';
import { useQuery } from '@tanstack/react-query';
import { servedQuery } from '../../api/enrolment.ts';
import { usePaths } from '../../url/paths.ts';
import { StartAgain } from './StartAgain.tsx';
import { onHost } from '../../url/root.ts';

/** Closing and starting take a second or two; on a machine that is busy, some more. */
const OVERDUE_AFTER_MS = 20_000;

type WayToBoardProps = {
  cluster: string;
  /** There is something to be read before: nobody is led away from it. */
  stay: boolean;
  /** The simulated cluster was shown until now. */
  endsDemo: boolean;
};

/** Waits until the cluster is served, and opens its board: as a new document, for nothing of a demo is to stay. */
export function WayToBoard({ cluster, stay, endsDemo }: WayToBoardProps) {
  const board = onHost(usePaths().cluster(cluster));
  const { data: served = false } = useQuery(servedQuery(cluster));
  const [overdue, setOverdue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setOverdue(true), OVERDUE_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  useEffect(() => {
    if (served && !stay) location.replace(board);
  }, [served, stay, board]);

  if (overdue && !served) {
    return (
      <StartAgain title="The cluster does not appear">
        Rollcall should be connected by now. Check its log, then restart it. This page keeps checking.
      </StartAgain>
    );
  }
  const waiting = stay ? 'The overview is ready in a moment.' : 'The overview opens by itself in a moment.';
  return (
    <>
      <h3 className="font-semibold">{served ? 'Rollcall is connected' : 'Rollcall is connecting'}</h3>
      <p role="status" className="text-soft">
        {endsDemo && (served ? 'The simulated cluster is gone.' : 'The simulated cluster ends.')}{' '}
        {!served && waiting}
        {/* Not before: nobody would answer, and the browser's own error page knows no way back. */}
        {served && (
          <a href={board} className="text-accent underline underline-offset-3">
            Open the overview
          </a>
        )}
      </p>
    </>
  );
}
