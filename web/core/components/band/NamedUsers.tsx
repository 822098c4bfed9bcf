import type { ReactNode } from 'react';
import { openWithKey } from '~domain/problems/record.ts';
import { describeNamedUsers } from '~domain/resources/named-user.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { Sentence } from '../Sentence.tsx';

type NamedUsersProps = {
  item: BriefingItem;
  snapshot: ClusterSnapshot;
  /** The member whose page this is. */
  member?: string | undefined;
  className?: string;
};

/** Names the instance that uses the memory or the space, where a problem is shown without its details. */
export function NamedUsers({ item, snapshot, member, className = '' }: NamedUsersProps): ReactNode {
  const users = describeNamedUsers(item.problems.flatMap((key) => openWithKey(key, snapshot) ?? []));
  if (users.length === 0) return null;
  return (
    <p className={`text-soft ${className}`}>
      <Sentence
        text={users.join(' ')}
        cluster={snapshot.cluster.key}
        members={item.members}
        unlinked={member}
      />
    </p>
  );
}
