import { useReloadAfter } from '#web/core/api/reload.ts';
import { isNotLoggedIn } from '#web/core/api/session.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { usePageFailure } from '#web/core/pages/usePageFailure.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { WallClusterLinks } from './WallClusterLinks.tsx';
import { WallLoggedOut } from './WallLoggedOut.tsx';

const RETRY_MS = 20_000;

/** Font sizes that are readable from a distance and still fit on a narrow screen. */
const TITLE_SIZE = 'max(9vmin, 4.5vh)';
const TEXT_SIZE = 'max(4.5vmin, 2.3vh)';

/** Error screen for a wall that failed to load. It is readable from a distance and retries automatically. */
export function WallFailed() {
  const { error, title, unknownCluster, message, remedy, thrown } = usePageFailure();
  // A wall is unattended, so retry indefinitely on any error.
  useReloadAfter(RETRY_MS);
  if (isNotLoggedIn(error)) return <WallLoggedOut code={error.code} />;
  return (
    <main
      style={{ fontSize: TEXT_SIZE, lineHeight: 1.3 }}
      className="tone-unknown hatched absolute inset-0 flex flex-col justify-center gap-[0.4em] overflow-hidden text-pretty border-l-[0.5em] border-l-(--glow) px-[0.75em]"
    >
      <p className="flex items-center gap-[0.5em] font-semibold text-tone">
        <StatusShape shape="unknown" className="size-[1.1em]" />
        {LEVEL_STYLES.unknown.label}
      </p>
      <h1 style={{ fontSize: TITLE_SIZE }} className="leading-[1.15] font-semibold text-balance">
        {title}
      </h1>
      <p className="line-clamp-3 wrap-anywhere">
        <bdi>{message}</bdi> {remedy}
      </p>
      {thrown !== null && <p className="line-clamp-2 wrap-anywhere text-soft">{thrown}</p>}
      {unknownCluster && <WallClusterLinks />}
      <p className="text-soft">Retrying automatically every {RETRY_MS / 1000} seconds.</p>
    </main>
  );
}
