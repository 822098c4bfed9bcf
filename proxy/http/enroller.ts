import type { Result } from '../result.ts';
import type { Enrolment, EnrolmentDraft } from '../wire/enrolment.ts';

/** Adds a cluster to the configuration file. `main.ts` provides it, because applying the result can restart the service. */
export type Enrolling = {
  /** An absolute path. */
  configFile: string;
  /** True while the demo is running. The first real cluster replaces it. */
  endsDemo: boolean;
  /** The error kind is `settings` for invalid input and `server` for a failure on the cluster. Messages never include the token. */
  enrol(
    draft: EnrolmentDraft,
  ): Promise<Result<Enrolment, { kind: 'settings' | 'server'; what: string; remedy: string }>>;
  /** Replaces the demo with the enrolled cluster, unless that requires a restart. Call it after the response is sent. */
  takeUp(): void;
};
