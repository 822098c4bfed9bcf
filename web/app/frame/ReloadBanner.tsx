import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { settingsQuery } from '../../core/api/settings.ts';
import { ReloadNote } from '../../core/components/frame/ReloadNote.tsx';
import { useKeepAt } from '../../lib/time/useKeepAt.ts';

/** Shows operators the reload problem that the stream has announced. */
export function ReloadBanner() {
  const keepAt = useKeepAt();
  // The stream announces changes. Polling would also keep an idle session alive.
  const problem = useQuery({ ...settingsQuery(), refetchInterval: false }).data?.reloadProblem;
  if (problem === undefined) return null;
  return (
    <div className="px-3 pt-3 md:px-6">
      <ReloadNote problem={problem} maxErrors={1}>
        <Link to={keepAt('/settings')} className="underline">
          Open settings
        </Link>
      </ReloadNote>
    </div>
  );
}
