import { listParams } from '#core/domain/instances/instance-lists.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { CLUSTER, type ProblemKind, is, was } from '../kind.ts';
import { listedNames } from '../phrases.ts';
import { openWithCode } from '../record.ts';
import { byMemberList, hasUnwatched, isListReadable } from '../recovery.ts';

/** Doubt about a watched instance is not OK. */
export const instancesUnreadable: ProblemKind = {
  detect(situation) {
    const { instanceEvidence } = situation.snapshot;
    if (!isListReadable(situation)) return [];
    // A snapshot that is published again has no new evidence, so its record still applies.
    if (instanceEvidence === undefined) return openWithCode('instances-unreadable', situation.snapshot);
    const { unread } = instanceEvidence;
    const params = listParams('unread', unread);
    return unread.length === 0 ? [] : [{ subject: CLUSTER, level: 'degraded', params }];
  },
  recovery(problem, situation) {
    const isAnyUnread = situation.snapshot.instanceEvidence?.unread.length !== 0;
    if (!isAnyUnread && hasUnwatched(problem, 'unread', situation)) return { outcome: 'unmonitored' };
    return ['pending', 'failed'].includes(situation.snapshot.rings.instances.status)
      ? 'unobserved'
      : byMemberList(problem, situation);
  },
  notifies: 'faults',
  // The first list after an outage of the cluster can take a while.
  delayMs: MINUTE_MS,
  label: 'instances unknown',
  name: (problem) => `the state of ${listedNames(problem, 'unread')}`,
  wording: { present: is('unknown'), past: was('unknown'), resolved: is('known again') },
  sentence: ({ first }) => `Rollcall cannot read the state of ${listedNames(first, 'unread')}.`,
  nextStep: () => "List the instances on the server, and check the daemon's log for the error.",
};
