/** Notes in the history of an incident when its problems are silenced, and when that ends. */

import { silenceFinder } from '#core/domain/problems/silence.ts';
import { paragraph } from '#core/domain/text/clause.ts';
import { formatUtcTimestamp } from '#core/domain/text/utc.ts';
import type { IncidentState, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Silence } from '#core/wire/alerts.ts';
import type { IncidentEntry } from '#core/wire/incident.ts';
import { activeSilences } from './silences.ts';
import { listStates } from './wording.ts';

const causesIn = ({ problems }: IncidentState): TrackedProblem[] =>
  problems.filter(({ isOpen, follows }) => isOpen && follows === null);

const describeSilence = ({ by, toMs, why }: Silence, states: string, nowMs: number): string =>
  paragraph(
    `A silence${by === null ? '' : ` by ${by}`} withholds the messages until ${formatUtcTimestamp(toMs, { nowMs })}: ${states}.`,
    why === '' ? '' : `Reason: "${why}"`,
  );

export function silenceEntries(
  before: IncidentState,
  state: IncidentState,
  silences: readonly Silence[],
  nowMs: number,
): IncidentEntry[] {
  const noted = new Set(causesIn(before).flatMap(({ key, isSilenced }) => (isSilenced ? key : [])));
  const changed = causesIn(state).filter(({ key, isSilenced }) => isSilenced !== noted.has(key));
  if (changed.length === 0) return [];
  const longestFirst = activeSilences(silences, state.cluster, nowMs).toSorted((a, b) => b.toMs - a.toMs);
  const bySilence = Map.groupBy(
    changed.filter(({ status }) => status === 'present'),
    silenceFinder(state.problems, longestFirst),
  );
  return [...bySilence].flatMap(([silence, problems]): IncidentEntry[] => {
    const states = listStates(problems);
    if (states === '') return [];
    const text = silence ? describeSilence(silence, states, nowMs) : `No longer silenced: ${states}.`;
    return [{ atMs: nowMs, kind: 'silenced', text: paragraph(text) }];
  });
}
