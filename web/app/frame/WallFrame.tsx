import { useEffect, useMemo } from 'react';
import { Link, Outlet, useParams, useSearchParams } from 'react-router';
import { captureDisplayToken } from '#web/core/api/display-token.ts';
import { useConnection, useStream, useViewer } from '#web/core/api/live-context.tsx';
import { LOAD_RETRY_MS, useReloadAfter } from '#web/core/api/reload.ts';
import { LoginNotice } from '#web/core/components/frame/LoginNotice.tsx';
import { ClusterProvider } from '#web/core/components/useCluster.tsx';
import { DisplayOverride } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { type SettingProblem, parseWallSettings } from '#web/core/url/wall-settings.ts';
import { useRenewSession } from '#web/features/wall/api/renew-session.ts';
import { WallUpdate } from '#web/features/wall/recovery/WallUpdate.tsx';
import { useIdle } from '#web/features/wall/screen/useIdle.ts';
import { WallScreen } from '#web/features/wall/screen/WallScreen.tsx';
import { WallSound } from '#web/features/wall/sound/WallSound.tsx';
import { Shortcuts } from './Shortcuts.tsx';
import '#web/features/wall/wall.css';

export { WallFailed } from '#web/features/wall/recovery/WallFailed.tsx';

/** Full-screen layout without controls, configured by URL parameters. Keyboard shortcuts still work. */
export function WallFrame() {
  useStream();
  useRenewSession();
  useReloadAfter(useMemo(() => (isStyleSheetMissing() ? LOAD_RETRY_MS : null), []));
  useEffect(() => {
    // Opening a link that differs only in its token changes the hash without loading the page, so reload
    // explicitly.
    const onHashChange = (): void => {
      if (captureDisplayToken()) location.reload();
    };
    window.addEventListener('hashchange', onHashChange);
    return () => window.removeEventListener('hashchange', onHashChange);
  }, []);
  const [params] = useSearchParams();
  const { settings, problems } = useMemo(() => parseWallSettings(params), [params]);
  const { theme, contrast } = settings;
  useEffect(() => {
    document.documentElement.dataset['theme'] = theme;
  }, [theme]);
  useEffect(() => {
    document.documentElement.dataset['contrast'] = contrast;
    return () => {
      delete document.documentElement.dataset['contrast'];
    };
  }, [contrast]);
  return (
    <DisplayOverride display={settings}>
      <WallScreen
        settings={settings}
        notes={
          <>
            <LoginNotice className="wall-note" />
            <SettingProblems problems={problems} />
            {settings.sound && <WallSound />}
          </>
        }
      >
        <WallUpdate />
        <Outlet />
      </WallScreen>
      <ExitLink />
      <ClusterProvider>
        <Shortcuts />
      </ClusterProvider>
    </DisplayOverride>
  );
}

/** Scripts wait for the style sheet, so a missing one has failed to load. There is no document on the server. */
const isStyleSheetMissing = (): boolean =>
  typeof document !== 'undefined' &&
  getComputedStyle(document.documentElement).getPropertyValue('--color-page') === '';

/** More errors would leave no room for the dashboard. The rest appear once these are fixed. */
const MAX_PROBLEMS = 4;

/**
 * Lists invalid URL parameters. The list stays visible until they are fixed, so that it is noticed during
 * setup.
 */
function SettingProblems({ problems }: { problems: readonly SettingProblem[] }) {
  if (problems.length === 0) return null;
  const rest = problems.length - MAX_PROBLEMS;
  return (
    <ul
      role="alert"
      aria-label="Invalid settings"
      className="wall-note border-b-2 border-attention wrap-anywhere"
    >
      {problems.slice(0, MAX_PROBLEMS).map(({ name, value, remedy }) => (
        <li key={name}>
          <strong className="font-semibold text-attention">
            <bdi>{truncate(name)}</bdi>=<bdi>{truncate(value)}</bdi>
          </strong>{' '}
          is not valid: {remedy}.
        </li>
      ))}
      {rest > 0 && (
        <li>
          and {rest} more invalid {rest === 1 ? 'setting' : 'settings'}
        </li>
      )}
    </ul>
  );
}

const MAX_VALUE_LENGTH = 24;
const truncate = (value: string): string =>
  value.length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)}…` : value;

/**
 * An exit link for users who opened the wall from the menu, visible while the pointer is active. It is hidden
 * for display links, which can only open walls.
 */
function ExitLink() {
  const idle = useIdle();
  const paths = usePaths();
  const { cluster } = useParams();
  const viewer = useViewer();
  // Until the stream is live, it is unknown whether the viewer uses a display link.
  const viewerKnown = useConnection().state === 'live';
  if (idle || !viewerKnown || viewer?.by === 'display') return null;
  return (
    <nav className="fixed top-3 left-1/2 z-20 -translate-x-1/2 rounded-md border border-edge bg-surface text-lg text-ink">
      <Link to={cluster === undefined ? paths.home : paths.cluster(cluster)} className="block px-5 py-2.5">
        Exit wall
      </Link>
    </nav>
  );
}
