/**
 * Enrollment from the browser. Updates the configuration and, if the demo is running, replaces it with the
 * new cluster.
 */

import type { Config } from '#core/config/config.ts';
import type { ConfigResult } from '#core/config/parse-config.ts';
import type { Enroller } from '#core/http/enroller.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { EnrollmentDraft } from '#core/wire/enrollment.ts';
import type { Enrolled } from './enroll.ts';
import { type EnrollFailure, configFailure } from './failure.ts';
import { toEnrollResponse } from './response.ts';
import { parseToken } from './token.ts';

const ALREADY_ADDED = 'to replace its certificate, see docs/enrollment.md';

export type EnrollingDeps = {
  /** Absolute path. */
  configFile: string;
  /**
   * Whether the demo is running and will be replaced. Otherwise, the configuration watcher picks up the new
   * cluster.
   */
  endsDemo: boolean;
  enroll(draft: EnrollmentDraft): Promise<Result<Enrolled, EnrollFailure>>;
  readSettings(): ConfigResult;
  configured(): Config['clusters'];
} & ServerHandover;

/** Replaces the running server with a new one in the same process. */
export type ServerHandover = {
  /**
   * Validates the new configuration and acquires its resources. Returns an error message if this process
   * cannot serve it.
   */
  successor(read: ConfigResult): Result<Config, string>;
  /** Stops the current server and starts one with this configuration. */
  serveNext(next: Config): void;
};

/**
 * The new configuration is validated before the demo server stops, so that errors can still be reported to
 * the browser.
 */
export function createBrowserEnrollment(deps: EnrollingDeps): Enroller {
  let next: Config | null = null;
  return {
    configFile: deps.configFile,
    endsDemo: deps.endsDemo,
    async enroll(draft) {
      const token = parseToken(draft.token, 0);
      const same =
        token.ok && deps.configured().find((each) => each.serverFingerprint === token.value.fingerprint);
      if (same)
        return err(configFailure(`this cluster is already configured as "${same.name}"`, ALREADY_ADDED));
      const outcome = await deps.enroll(draft);
      if (!outcome.ok) return err({ ...outcome.error, ...outcome.error.inBrowser });
      const successor = deps.successor(deps.readSettings());
      next = successor.ok ? successor.value : null;
      return ok(toEnrollResponse(outcome.value, successor.ok ? null : successor.error));
    },
    apply() {
      if (deps.endsDemo && next !== null) deps.serveNext(next);
    },
  };
}
