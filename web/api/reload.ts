/** Reloads an unattended page, such as a wall display, once the proxy is reachable. */
import { backOffMs } from './back-off.ts';
import { onHost } from '../url/root.ts';

const ANSWER_WITHIN_MS = 5000;

let trying = false;

/**
 * Retries the health check indefinitely before reloading, because a failed reload would leave the browser
 * stuck on its error page. Repeated calls have no effect.
 */
export function reloadWhenAnswered(failures = 0): void {
  if (trying) return;
  trying = true;
  const answered = async (): Promise<boolean> => {
    try {
      const signal = AbortSignal.timeout(ANSWER_WITHIN_MS);
      return (await fetch(onHost('/healthz'), { cache: 'no-store', signal })).ok;
    } catch {
      return false;
    }
  };
  void answered().then((alive) => {
    if (alive) return location.reload();
    setTimeout(
      () => {
        trying = false;
        reloadWhenAnswered(failures + 1);
      },
      backOffMs(failures + 1, Math.random()),
    );
  });
}
