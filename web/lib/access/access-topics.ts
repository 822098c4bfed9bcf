/** The denied data that one notice reports. Separate from its texts, which load lazily. */

import type { PartState } from '~wire/snapshot.ts';

export const ACCESS_TOPICS = ['instances', 'events', 'operations', 'warnings'] as const;

/** An untrusted certificate is a different problem, with a different fix. */
export const isInAccessNotice = (topic: string, { status, failure }: PartState): boolean =>
  status === 'refused' && failure?.kind !== 'untrusted' && ACCESS_TOPICS.some((each) => each === topic);
