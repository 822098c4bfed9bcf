/** Decides which notices "Worth a look" lists. The band of an overview omits those, so that each appears once. */

import type { BriefingItem } from '#core/wire/briefing.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import { openWithKey } from '../problems/record.ts';

const TOPICS: Partial<Record<ReasonCode, string>> = {
  'backup-failed': 'Backup',
  'snapshot-overdue': 'Backup',
  'replicator-failing': 'Backup',
  'instance-paused': 'Paused',
  'client-expiring': 'Access',
  'certificate-expiring': 'Access',
  'pool-full': 'Space',
  'instance-disk-full': 'Space',
  'memory-full': 'Memory',
  'instance-memory-full': 'Memory',
  'mixed-versions': 'Versions',
};

export type ListedNotice = { item: BriefingItem; code: ReasonCode };

export const OTHER_TOPIC = 'Notice';

export const topicOfNotice = (code: ReasonCode): string => TOPICS[code] ?? OTHER_TOPIC;

/** These explain the status, and can last for as long as a healthy site exists. They stay in the band. */
const EXPLANATIONS: ReadonlySet<ReasonCode> = new Set([
  'evacuated',
  'few-voters',
  'leader-changed',
  'out-of-reach',
]);

export const needsLook = ({
  code,
  level,
  planned,
}: Pick<ProblemRecord, 'code' | 'level' | 'planned'>): boolean =>
  level === 'notice' && !planned && !EXPLANATIONS.has(code);

export const listNotices = (briefing: readonly BriefingItem[], snapshot: ClusterSnapshot): ListedNotice[] =>
  briefing.slice(1).flatMap((item) => {
    const problem = item.level === 'notice' ? openWithKey(item.key, snapshot) : undefined;
    return problem && needsLook(problem) ? { item, code: problem.code } : [];
  });

export function withoutListedNotices(
  briefing: readonly BriefingItem[],
  snapshot: ClusterSnapshot,
): BriefingItem[] {
  const listed = new Set(listNotices(briefing, snapshot).map(({ item }) => item));
  return briefing.filter((item) => !listed.has(item));
}
