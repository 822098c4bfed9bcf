import { type ReactNode, lazy, useLayoutEffect, useMemo } from 'react';
import { Navigate, Outlet, ScrollRestoration, useMatch, useNavigation, useSearchParams } from 'react-router';
import { useReloadProblemAtMs, useStream, useViewer } from '#web/core/api/live-context.tsx';
import { LoginNotice } from '#web/core/components/frame/LoginNotice.tsx';
import { ClusterProvider } from '#web/core/components/useCluster.tsx';
import { AtProvider, useAt } from '#web/core/url/at.tsx';
import { DisplayProvider, useDisplay } from '#web/core/url/display.tsx';
import { focusMain } from '#web/lib/focus-main.ts';
import { formatFull } from '#web/lib/time/instant.ts';
import { Button } from '#web/ui/Button.tsx';
import { Suspense, useHydrating } from '#web/ui/Suspense.tsx';
import { Loading } from '#web/ui/Toast.tsx';
import { TitleContext } from '#web/ui/usePageTitle.ts';
import { AppHeader } from './AppHeader.tsx';
import { Menu } from './Menu.tsx';
import { Shortcuts } from './Shortcuts.tsx';

/** Loaded lazily because live pages do not need it. */
const MomentBanner = lazy(async () => ({
  default: (await import('#web/core/components/moment/HistoryBanner.tsx')).HistoryBanner,
}));

const ReloadBanner = lazy(async () => ({
  default: (await import('./ReloadBanner.tsx')).ReloadBanner,
}));

/** Layout for all pages. Renders the header and provides the appearance and the time selected in the URL. */
export function RootFrame() {
  useStream();
  // The proxy redirects a page load, but a keyboard shortcut of the wall navigates without one.
  if (useViewer()?.by === 'display') return <Navigate to="/wall" replace />;
  return (
    <DisplayProvider>
      <AtProvider>
        <Theme />
        <ClusterProvider>
          <Controls>
            <Page />
          </Controls>
          <Shortcuts />
        </ClusterProvider>
      </AtProvider>
    </DisplayProvider>
  );
}

/** The controls of a server-rendered page need the app. Links work at once. */
const Controls = ({ children }: { children: ReactNode }) => (
  <fieldset id="controls" role="none" disabled={useHydrating()}>
    {children}
  </fieldset>
);

function Page() {
  const at = useAt();
  const { zone } = useDisplay();
  const [params] = useSearchParams();
  const title = useMemo(() => (at === 'live' ? [] : [formatFull(at, zone)]), [at, zone]);
  return (
    <TitleContext value={title}>
      <div data-past={at === 'live' ? undefined : ''} className="flex min-h-dvh flex-col">
        <SkipLink />
        <NavigationIndicator />
        <AppHeader />
        <Menu />
        {params.has('at') && (
          <Suspense
            fallback={<div className="moment-band" />}
            failure={
              <p role="alert" className="moment-band px-5 py-2.5 font-medium">
                {at !== 'live' && 'This page shows an earlier time. '}The time controls failed to load. Reload
                the page to try again.
              </p>
            }
          >
            <MomentBanner />
          </Suspense>
        )}
        <LoginNotice className="bg-surface px-5 py-2.5 font-medium" />
        <ReloadNotice />
        <Outlet />
        <ScrollRestoration />
      </div>
    </TitleContext>
  );
}

/**
 * A separate component, so that typing in a filter, which navigates on each key, does not re-render the page.
 */
const NavigationIndicator = () => useNavigation().state === 'loading' && <Loading />;

/** The settings page shows the problem itself. */
function ReloadNotice() {
  const atMs = useReloadProblemAtMs();
  const isOperator = useViewer()?.role !== 'viewer';
  const isSettingsPage = useMatch('/settings/*') !== null;
  if (atMs === null || !isOperator || isSettingsPage) return null;
  return (
    <Suspense fallback={null}>
      <ReloadBanner key={atMs} />
    </Suspense>
  );
}

function Theme() {
  const { theme } = useDisplay();
  useLayoutEffect(() => {
    if (theme === 'system') delete document.documentElement.dataset['theme'];
    else document.documentElement.dataset['theme'] = theme;
  }, [theme]);
  return null;
}

/** Lets keyboard users skip the header and menu. First in tab order, and visible only while focused. */
const SkipLink = () => (
  <Button
    look="link"
    onClick={() => focusMain()}
    className="sr-only focus:not-sr-only focus:fixed focus:z-30 focus:bg-surface focus:p-3"
  >
    Skip to content
  </Button>
);
