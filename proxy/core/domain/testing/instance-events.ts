import type { RecordedEvent } from '#core/wire/event.ts';
import { lifecycle } from './snapshots.ts';

export const MOVE_COPY = 'lxd-move-of-191769d6-92ae-4952-aba2-8074c7927f9f';

/** Builds consecutive events from lines such as `started shop/db node-1`. */
export const instanceEvents = (
  lines: readonly string[],
  fields: Partial<RecordedEvent> = {},
): RecordedEvent[] =>
  lines.map((line, index) => {
    const [verb, label = '', location = '', previousName] = line.split(' ');
    const [subject = '', project = 'default'] = label.split('/').toReversed();
    return lifecycle(index + 1, {
      action: `instance-${verb}`,
      source: `/1.0/instances/${subject}`,
      subject,
      project,
      location,
      ...(previousName !== undefined && { previousName }),
      ...fields,
    });
  });
