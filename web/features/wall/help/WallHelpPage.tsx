import { lazy, useState } from 'react';
import { useSearchParams } from 'react-router';
import { useViewer } from '#web/core/api/live-context.tsx';
import { withBasePath } from '#web/core/url/base-path.ts';
import { ButtonAnchor } from '#web/ui/Button.tsx';
import { Choice } from '#web/ui/Choice.tsx';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { useSummaries } from '../clusters/useSummaries.ts';
import { type WallChoice, parseWallLink, wallPath, withWallLink } from '../url/wall-link.ts';
import { QrCode } from './QrCode.tsx';
import { WallForm } from './WallForm.tsx';
import { SCREENS, type ScreenOrientation, WallPreview } from './WallPreview.tsx';

/** Loaded lazily because only operators can create display links. */
const DisplayLinks = lazy(async () => ({
  default: (await import('./displays/DisplayLinks.tsx')).DisplayLinks,
}));

const ORIENTATION_LABELS: Readonly<Record<ScreenOrientation, string>> = {
  wide: 'Landscape',
  upright: 'Portrait',
};
const ORIENTATIONS: readonly ScreenOrientation[] = ['wide', 'upright'];

/**
 * Builds a wall link from a settings form, with a live preview. The settings are also stored in this page's
 * URL.
 */
export function WallHelpPage() {
  usePageTitle('Set up a wall display');
  const [params, setParams] = useSearchParams();
  const [orientation, setOrientation] = useState<ScreenOrientation>('wide');
  const { problems, ...fromUrl } = parseWallLink(params);
  // The URL updates asynchronously, which is too late for controlled inputs, so keep a copy in state.
  const [choice, setChoice] = useState<WallChoice>(fromUrl);
  const { clusters } = useSummaries();
  const canCreateLinks = useViewer()?.role === 'operator';
  const link = location.origin + withBasePath(wallPath(choice));
  const change = (next: WallChoice): void => {
    setChoice(next);
    setParams((current) => withWallLink(current, next), { replace: true, preventScrollReset: true });
  };
  return (
    <main className="flex flex-col gap-6 px-3 py-5 md:px-6 md:py-7">
      <header className="flex flex-col gap-1">
        <h1 className="text-verdict font-medium text-balance">Set up a wall display</h1>
        <p className="max-w-[44rem] text-soft">
          All settings are stored in the link. Open it on the wall screen and press <kbd>f</kbd> for full
          screen. For an unattended screen, see <DocLink page="wall#kiosk-setup">Kiosk setup</DocLink>.
        </p>
      </header>
      <div className="grid items-start gap-x-10 gap-y-8 xl:grid-cols-[26rem_minmax(0,1fr)]">
        <section aria-label="Settings" className="order-2 xl:order-1">
          <WallForm choice={choice} problems={problems} clusters={clusters} onChange={change} />
        </section>
        <div className="order-1 flex min-w-0 flex-col gap-6 xl:sticky xl:top-16 xl:order-2">
          <section aria-label="Preview" className="flex flex-col gap-2">
            <div
              style={{ maxWidth: previewMaxWidth(orientation) }}
              className="flex items-center justify-between gap-4"
            >
              <h2 className="text-base font-semibold">
                Preview <span className="font-normal text-faint">live</span>
              </h2>
              <Choice
                label="Screen"
                options={ORIENTATIONS}
                labels={ORIENTATION_LABELS}
                selected={orientation}
                onSelect={setOrientation}
              />
            </div>
            <div style={{ maxWidth: previewMaxWidth(orientation) }}>
              <WallPreview choice={choice} orientation={orientation} />
            </div>
            <p className="text-sm text-soft">
              A problem takes most of the screen. The bar at the bottom shrinks when data is late.
            </p>
            <p className="sr-only">Visual preview of the wall with these settings.</p>
          </section>
          <section aria-label="Link" className="flex flex-wrap items-start gap-6">
            <QrCode text={link} label={`QR code for ${link}`} />
            <div className="flex min-w-0 flex-1 basis-64 flex-col items-start gap-3">
              <h2 className="text-base font-semibold">Wall link</h2>
              <output className="font-mono break-all">
                <bdi>{link}</bdi>
              </output>
              <div className="flex flex-wrap items-center gap-3">
                <CopyButton text={link} label="Copy wall link" caption="Copy" />
                <ButtonAnchor href={link} look="primary">
                  Open wall
                </ButtonAnchor>
              </div>
              {isLoopbackHost(location.hostname) && (
                <p className="text-sm text-soft">
                  Only this machine can open this link. To use it elsewhere, open this page using a hostname
                  that the wall screen can reach.
                </p>
              )}
            </div>
          </section>
        </div>
      </div>
      {canCreateLinks && (
        <Suspense>
          <DisplayLinks choice={choice} clusters={clusters} />
        </Suspense>
      )}
    </main>
  );
}

/**
 * Limits the preview width so that the preview, the header and the link below all fit in the viewport height.
 */
function previewMaxWidth(orientation: ScreenOrientation): string {
  const { widthPx, heightPx } = SCREENS[orientation];
  return `max(16rem, calc((100vh - 27.25rem) * ${widthPx / heightPx}))`;
}

const isLoopbackHost = (host: string): boolean =>
  /^127\.|^\[::1\]$/.test(host) || host === 'localhost' || host.endsWith('.localhost');
