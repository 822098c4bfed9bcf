/** Finds who ran a command or changed a file in an instance shortly before it stopped. Neither is stored by name. */

import type { Entry } from '#core/domain/activity/entries/entry.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { instanceRefOf } from '#core/domain/problems/kind.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import { SHORTLY_BEFORE_MS } from '../preceding.ts';
import { describeLine } from './change-line.ts';
import { type Candidate, MAX_CHANGES } from './change-ranks.ts';

const COMMANDS: ReadonlySet<string> = new Set([
  'instance-exec',
  'instance-file-pushed',
  'instance-file-deleted',
]);

/** Neither an operation nor its member stopped the instance. */
const isUnexplainedStop = ({ code, params }: AccountProblem): boolean =>
  code === 'instance-stopped' && params.operation === undefined && params.cause === undefined;

/** Returns the last command of each user. A rare one comes before a health check that runs all the time. */
export function findCommands(entries: readonly Entry[], problems: readonly AccountProblem[]): Candidate[] {
  // A command that stops its instance can end only afterward, and with an error.
  const commands = entries.flatMap((each) =>
    COMMANDS.has(each.action) ? { ...each, atMs: Math.min(each.atMs, each.startedAtMs ?? Infinity) } : [],
  );
  const found = problems
    .filter(isUnexplainedStop)
    .slice(0, MAX_CHANGES)
    .flatMap((stop) => {
      const { startedAtMs, startedAfterMs: onsetMs = startedAtMs } = stop;
      const name = qualifiedName(instanceRefOf(stop));
      const own = commands.filter(
        ({ instances, atMs }) => instances.includes(name) && onsetMs - HOUR_MS <= atMs && atMs < startedAtMs,
      );
      return [...Map.groupBy(own, ({ action, people }) => `${action} ${people.join()}`).values()].flatMap(
        (same) => {
          const last = same.at(-1);
          return last && last.atMs >= onsetMs - SHORTLY_BEFORE_MS ? { last, times: same.length } : [];
        },
      );
    });
  return found
    .toSorted((a, b) => a.times - b.times || b.last.atMs - a.last.atMs)
    .map(({ last, times }) => ({
      ...describeLine([last], { suffix: times > 1 ? ` (the last of ${times} in an hour)` : '' }),
      rank: 'work',
    }));
}
