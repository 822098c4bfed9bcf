import { Prose } from '#web/ui/Prose.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { LOAD_RETRY_MS, useReloadAfter } from '../api/reload.ts';

const TITLE = 'This page could not be loaded';

/**
 * Replaces the frame, the wall or the login page if its script fails to load. Browsers cache a failed import for
 * the life of the document, so only a reload helps.
 */
export function NotLoadedPage() {
  usePageTitle(TITLE);
  useReloadAfter(LOAD_RETRY_MS);
  return (
    <Prose title={TITLE}>
      <p>It will reload automatically when Rollcall is reachable.</p>
    </Prose>
  );
}
