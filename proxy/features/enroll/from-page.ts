/** Enrolment from the page: into the settings, and in the place of the simulated cluster where that is shown. */
import type { Config } from '../../config/config.ts';
import type { ConfigResult } from '../../config/parse-config.ts';
import { answerOf } from './response.ts';
import type { Enrolled } from './enroll.ts';
import type { EnrollFailure } from './failure.ts';
import { type Result, ok } from '../../result.ts';
import type { Enrolling } from './routes.ts';
import type { EnrolmentDraft } from '../../wire/enrolment.ts';

export type EnrollingDeps = {
  /** Absolute. */
  configFile: string;
  /** False: clusters of the settings are served, and what is new in these is taken up by itself. */
  endsDemo: boolean;
  enroll(draft: EnrolmentDraft): Promise<Result<Enrolled, EnrollFailure>>;
  readSettings(): ConfigResult;
} & Succession;

/** How a run has another one take its place in the same process. */
export type Succession = {
  /** What a run from these settings would serve, with all that it needs for itself taken; or why it can't be served here. */
  successor(read: ConfigResult): Result<Config, string>;
  /** Ends what is served, and serves this. */
  serveNext(next: Config): void;
};

/** All that can be known to fail is tried while the simulated cluster is still there to say so. */
export function enrollingInto(deps: EnrollingDeps): Enrolling {
  let next: Config | null = null;
  return {
    configFile: deps.configFile,
    endsDemo: deps.endsDemo,
    async enrol(draft) {
      const outcome = await deps.enroll(draft);
      if (!outcome.ok) return outcome;
      const successor = deps.successor(deps.readSettings());
      next = successor.ok ? successor.value : null;
      return ok(answerOf(outcome.value, successor.ok ? null : successor.error));
    },
    takeUp() {
      if (deps.endsDemo && next !== null) deps.serveNext(next);
    },
  };
}
