/** Finds who ran a command or changed a file in an instance shortly before it stopped. Neither is stored by name. */

import { nameOf } from '#core/domain/activity/format-event.ts';
import { actorClause, actorOf } from '#core/domain/activity/operator.ts';
import { instanceRefOf } from '#core/domain/problems/kind.ts';
import { leading } from '#core/domain/text/clause.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import { SHORTLY_BEFORE_MS } from '../preceding.ts';
import { type Candidate, lineOf } from './change-line.ts';
import { MAX_CHANGES } from './change-ranks.ts';
import { readInstanceEvents } from './read-events.ts';

const ACTS = [
  { verb: 'exec', active: 'ran a command in', passive: 'A command was run in' },
  { verb: 'file pushed', active: 'uploaded a file to', passive: 'A file was uploaded to' },
  { verb: 'file deleted', active: 'deleted a file in', passive: 'A file was deleted in' },
] as const;

/** Neither an operation nor its member stopped the instance. */
const isUnexplainedStop = ({ code, params }: AccountProblem): boolean =>
  code === 'instance-stopped' && params.operation === undefined && params.cause === undefined;

/** Returns the last command of each user. A rare one comes before a health check that runs all the time. */
export async function readCommands(
  history: HistoryReader,
  problems: readonly AccountProblem[],
): Promise<Candidate[]> {
  const stops = problems.filter(isUnexplainedStop).slice(0, MAX_CHANGES);
  const reads = stops.flatMap((stop) => ACTS.map((act) => readCommandsBefore(history, stop, act)));
  const commands = (await Promise.all(reads)).flat();
  return commands
    .toSorted((a, b) => a.times - b.times || b.candidate.line.atMs - a.candidate.line.atMs)
    .map(({ candidate }) => candidate);
}

async function readCommandsBefore(
  history: HistoryReader,
  stop: AccountProblem,
  { verb, active, passive }: (typeof ACTS)[number],
): Promise<{ candidate: Candidate; times: number }[]> {
  const { startedAtMs, startedAfterMs: onsetMs = startedAtMs } = stop;
  const instance = instanceRefOf(stop);
  const range = { fromMs: onsetMs - HOUR_MS, toMs: startedAtMs };
  const { events, isCut } = await readInstanceEvents(history, instance, verb, range);
  return [...Map.groupBy(events, actorOf)].flatMap(([actor, [last, ...earlier]]) => {
    if (last === undefined || last.atMs < onsetMs - SHORTLY_BEFORE_MS) return [];
    const times = earlier.length + 1;
    const start = actor === null ? passive : leading(actorClause(actor, active));
    const parts = [
      { text: `${start} ` },
      { text: nameOf(last), instance },
      ...(times > 1 ? [{ text: ` (the last of ${isCut ? 'at least ' : ''}${times} in an hour)` }] : []),
    ];
    const candidate: Candidate = {
      line: lineOf(last.atMs, parts),
      member: last.location,
      rank: 'work',
      count: 1,
    };
    return { candidate, times };
  });
}
