import { withBasePath, pagePath } from '#web/core/url/base-path.ts';
import { logInPath } from '#web/core/url/log-in.ts';
import { TextAnchor } from '#web/ui/TextLink.tsx';

const DISPLAY_ERROR_CODES: readonly string[] = ['display-revoked', 'unknown-display', 'too-many-attempts'];

/**
 * Shown when there is no session or the display link was rejected. The heading is readable from a distance,
 * and smaller text explains the fix.
 */
export function WallLoggedOut({ code }: { code: string | null }) {
  const rejected = code !== null && DISPLAY_ERROR_CODES.includes(code);
  const revoked = code === 'display-revoked';
  const problem = revoked ? 'This display link was revoked' : 'This display link is not valid';
  return (
    <main className="hatched absolute inset-0 flex flex-col justify-center px-6">
      <h1 style={{ fontSize: '9vmin' }} className="leading-[1.3] font-semibold text-balance">
        {rejected ? problem : 'Not logged in'}
      </h1>
      <p style={{ fontSize: '4.5vmin' }} className="leading-[1.3] text-soft">
        {rejected ? (
          <>
            {revoked ? 'This screen can no longer show the clusters.' : 'It may be incomplete.'} An operator
            can create a new link at <b>/help/wall</b>. Open it on this screen.
          </>
        ) : (
          <>
            <TextAnchor href={withBasePath(logInPath(pagePath() + location.search))}>Log in</TextAnchor> in
            this browser to show the wall.
          </>
        )}
      </p>
      {rejected && (
        <p style={{ fontSize: '3.5vmin' }} className="leading-[1.3] text-faint">
          Still retrying the current link.
        </p>
      )}
    </main>
  );
}
