/** Remembers since when each poll that has no problem of its own has been without a usable response. */

import type { QuietPoll } from '#core/domain/problems/kinds/not-monitored.ts';
import type { Result } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';

/** The certificate has no access, the server lacks the feature, or the subject was deleted. None is a fault. */
const EXPECTED: ReadonlySet<Failure['kind']> = new Set(['forbidden', 'not-implemented', 'not-found']);

export type PollFailures = {
  /** `subject` is a member or an instance, or empty for the whole cluster. */
  record(poll: QuietPoll, subject: string, result: Result<unknown, Failure>): void;
  /** Records the result of a request, which counts as failing until then. */
  watch<R extends Result<unknown, Failure>>(
    poll: QuietPoll,
    subject: string,
    request: Promise<R>,
  ): Promise<R>;
  /** Forgets the subjects that are no longer polled. */
  retain(poll: QuietPoll, isPolled: (subject: string) => boolean): void;
  /** The start of the failure by subject. Undefined until the poll has sent a request. */
  of(poll: QuietPoll): ReadonlyMap<string, number> | undefined;
};

export function createPollFailures(now: () => number): PollFailures {
  const failing = new Map<QuietPoll, Map<string, number>>();
  const markFailing = (poll: QuietPoll, subject: string): void => {
    failing.getOrInsert(poll, new Map()).getOrInsert(subject, now());
  };
  const record: PollFailures['record'] = (poll, subject, result) => {
    markFailing(poll, subject);
    if (result.ok || EXPECTED.has(result.error.kind)) failing.get(poll)?.delete(subject);
  };
  return {
    record,
    async watch(poll, subject, request) {
      markFailing(poll, subject);
      const result = await request;
      record(poll, subject, result);
      return result;
    },
    retain(poll, isPolled) {
      const own = failing.get(poll);
      for (const subject of own?.keys() ?? []) if (!isPolled(subject)) own?.delete(subject);
    },
    of: (poll) => failing.get(poll),
  };
}
