import { useQuery } from '@tanstack/react-query';
import { settingsQuery } from '#web/core/api/settings.ts';
import { ReloadNote } from '#web/core/components/frame/ReloadNote.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';

/** Shows operators the reload problem that the stream has announced. */
export function ReloadBanner() {
  const paths = usePaths();
  // The stream announces changes. Polling would also keep an idle session alive.
  const problem = useQuery({ ...settingsQuery(), refetchInterval: false }).data?.reloadProblem;
  if (problem === undefined) return null;
  return (
    <div className="px-3 pt-3 md:px-6">
      <ReloadNote problem={problem} maxErrors={1}>
        <TextLink to={paths.settings()} look="banner">
          Open settings
        </TextLink>
      </ReloadNote>
    </div>
  );
}
