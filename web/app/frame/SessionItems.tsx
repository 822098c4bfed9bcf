import { useState } from 'react';
import type { SessionViewer } from '~wire/session.ts';
import { logOut } from '#web/core/api/login.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { canLogOut } from '#web/lib/access/can-log-out.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { closePopover } from '#web/ui/Popover.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** The part of the user menu that requires a login. */
export function SessionItems({ viewer }: { viewer: SessionViewer }) {
  const [problem, setProblem] = useState<string | null>(null);
  const paths = usePaths();
  const endSession = (which: 'here' | 'everywhere'): void => {
    setProblem(null);
    logOut(which).catch((error: unknown) =>
      setProblem(error instanceof Error ? error.message : String(error)),
    );
  };
  return (
    <div role="group" aria-label="Session" className="mb-1.5 border-b border-line pb-1.5">
      <p className="px-2.5 py-1.5">
        <UntrustedText text={viewer.name ?? viewer.by} className="font-semibold" />
        <span className="block text-sm text-faint">
          {viewer.role === 'operator'
            ? 'operator: can view, write notes and run allowed actions'
            : 'viewer: read-only access'}
        </span>
      </p>
      {viewer.role === 'operator' && (
        <ButtonLink look="menu" to={paths.settings()} onClick={closePopover}>
          Settings
        </ButtonLink>
      )}
      {canLogOut(viewer) && (
        <>
          <Button look="menu" onClick={() => endSession('here')}>
            Log out
          </Button>
          <Button look="menu" onClick={() => endSession('everywhere')}>
            <span>
              Log out everywhere
              <span className="block text-sm text-faint">ends your sessions in all browsers</span>
            </span>
          </Button>
        </>
      )}
      {problem !== null && (
        <p role="alert" className="px-2.5 py-1.5 text-sm">
          {problem}
        </p>
      )}
    </div>
  );
}
