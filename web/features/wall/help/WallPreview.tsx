import type { CSSProperties } from 'react';
import { DisplayOverride } from '#web/core/url/display.tsx';
import { TitleContext } from '#web/ui/usePageTitle.ts';
import { type Size, useSize } from '#web/ui/useSize.ts';
import { LiveCluster } from '../clusters/LiveCluster.tsx';
import { useSummaries } from '../clusters/useSummaries.ts';
import { WallClusters } from '../clusters/WallClusters.tsx';
import type { WallChoice } from '../url/wall-link.ts';
import { WallDisplayContext, readablePx } from '../wall-display.ts';
import '../wall.css';

/** The most common screen size for each orientation. */
export const SCREENS = {
  wide: { widthPx: 1920, heightPx: 1080 },
  upright: { widthPx: 1080, heightPx: 1920 },
} as const satisfies Record<string, Size>;
export type ScreenOrientation = keyof typeof SCREENS;

type WallPreviewProps = { choice: WallChoice; orientation: ScreenOrientation };

/** A scaled-down live wall. It is inert, so the keyboard, pointer and screen readers ignore it. */
export function WallPreview({ choice: { cluster, settings }, orientation }: WallPreviewProps) {
  const { ref, size } = useSize();
  const screen = SCREENS[orientation];
  const factor = (size?.widthPx ?? 0) / screen.widthPx;
  const { theme, zone } = settings;
  const unitPx = readablePx(screen, settings);
  const screenStyle: CSSProperties = {
    width: screen.widthPx,
    height: screen.heightPx,
    fontSize: unitPx,
    lineHeight: 1.2,
    transform: `scale(${factor})`,
    transformOrigin: 'top left',
    // The color tokens follow `color-scheme`.
    ...(theme === 'system' ? {} : { colorScheme: theme }),
    // Preserve the wall's colors when the page is printed.
    printColorAdjust: 'exact',
  };
  return (
    <div
      ref={ref}
      inert
      aria-hidden="true"
      data-preview
      style={{ aspectRatio: `${screen.widthPx} / ${screen.heightPx}` }}
      className="relative w-full overflow-hidden rounded-md border border-edge"
    >
      {factor > 0 && (
        <div
          style={screenStyle}
          data-contrast={settings.contrast}
          className="absolute top-0 left-0 overflow-hidden bg-page text-ink"
        >
          <DisplayOverride display={{ theme, zone }}>
            <WallDisplayContext value={{ ...settings, area: screen, unitPx }}>
              <TitleContext value={null}>
                {cluster === null ? <WallClusters /> : <OneCluster cluster={cluster} />}
              </TitleContext>
            </WallDisplayContext>
          </DisplayOverride>
        </div>
      )}
    </div>
  );
}

function OneCluster({ cluster }: { cluster: string }) {
  const summary = useSummaries().clusters.find(({ key }) => key === cluster);
  return summary === undefined ? (
    <p className="p-[1em] text-[2.4em]">Cluster not found.</p>
  ) : (
    <LiveCluster summary={summary} />
  );
}
