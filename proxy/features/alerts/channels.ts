import type { AlertChannel } from '../../config/config.ts';
import type { AlertMessage } from '../../wire/alerts.ts';

/** Whether the message passes the channel's filters. */
export const matchesChannel = (
  { levels, clusters, members }: AlertChannel,
  { alert }: AlertMessage,
): boolean =>
  alert === null ||
  ((levels?.includes(alert.level) ?? true) &&
    (clusters?.includes(alert.cluster) ?? true) &&
    (members === null || alert.members.some((member) => members.includes(member))));
