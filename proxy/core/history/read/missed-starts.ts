import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import type { RecordedEvent } from '#core/wire/event.ts';
import type { Interruption } from './transitions.ts';

/** The server's start time shows a restart whose event never arrived. Its ID is negative, because it is not stored. */
export const missedStarts = (
  interruptions: readonly Interruption[],
  events: readonly Pick<RecordedEvent, 'atMs' | 'error'>[],
): RecordedEvent[] =>
  interruptions.flatMap(({ record: { project, name, state, evidence } }, index): RecordedEvent[] => {
    if (state.is !== 'running' || state.result === 'keptRunning' || !state.since.witnessed || evidence.start)
      return [];
    const { atMs } = state.since;
    if (events.some((event) => event.error === undefined && Math.abs(event.atMs - atMs) < GRACE_MS.lateEvent))
      return [];
    const source = `/1.0/instances/${encodeURIComponent(name)}`;
    return [
      {
        id: -1 - index,
        atMs,
        action: 'instance-started',
        source,
        subject: name,
        project,
        location: state.on,
        requestor: null,
      },
    ];
  });
