import type { Result } from '../util/result.ts';
import type { Enrollment, EnrollmentDraft } from '../wire/enrollment.ts';

/** Adds a cluster to the configuration file. `app/start.ts` provides it, because applying the result can restart the service. */
export type Enroller = {
  /** An absolute path. */
  configFile: string;
  /** True while the demo is running. The first real cluster replaces it. */
  endsDemo: boolean;
  /** The error kind is `settings` for invalid input and `server` for a failure on the cluster. Messages never include the token. */
  enroll(
    draft: EnrollmentDraft,
  ): Promise<Result<Enrollment, { kind: 'settings' | 'server'; what: string; remedy: string }>>;
  /**
   * Replaces the demo with the enrolled cluster, unless that requires a process restart. Call it after the
   * response is sent.
   */
  apply(): void;
};
